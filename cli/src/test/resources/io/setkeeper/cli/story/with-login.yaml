# A set whose members require a login.
apiVersion: v1
kind: Secret
metadata:
  name: access
stringData:
  username: keeper
  password: correct-horse
  key: bWVtYmVycyBrbm93IGVhY2ggb3RoZXIgYnkgdGhpcw==
---
apiVersion: v1
kind: Service
metadata:
  name: mongo
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    role: mongo
  ports:
  - port: 27017
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  serviceName: mongo
  replicas: 3
  selector:
    matchLabels:
      role: mongo
  template:
    metadata:
      labels:
        role: mongo
    spec:
      terminationGracePeriodSeconds: 60
      containers:
      - name: mongo
        image: mongo
        command: [mongod, "--replSet", rs0, "--bind_ip_all", "--keyFile", /etc/mongod/key]
        ports:
        - containerPort: 27017
        readinessProbe:
          tcpSocket:
            port: 27017
          periodSeconds: 2
        lifecycle:
          preStop:
            httpGet:
              path: prestop
              port: 8427
        volumeMounts:
        - name: data
          mountPath: /data/db
        - name: key
          mountPath: /etc/mongod
      - name: setkeeper
        image: setkeeper/keeper
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: role=mongo
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: mongo
        - name: MONGODB_USERNAME
          valueFrom:
            secretKeyRef:
              name: access
              key: username
        - name: MONGODB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: access
              key: password
        - name: SETKEEPER_KEY_FILE
          value: /etc/setkeeper/key
        ports:
        - containerPort: 8427
        readinessProbe:
          httpGet:
            path: /readyz
            port: 8427
          periodSeconds: 1
        volumeMounts:
        - name: keeper-key
          mountPath: /etc/setkeeper
      volumes:
      - name: key
        secret:
          secretName: access
          defaultMode: 256
          items:
          - key: key
            path: key
      - name: keeper-key
        secret:
          secretName: access
          defaultMode: 292
          items:
          - key: key
            path: key
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
