# A set whose members use TLS between each other. Its Secret has the files ca.pem and tls.pem.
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
        command:
        - mongod
        - "--replSet"
        - rs0
        - "--bind_ip_all"
        - "--tlsMode"
        - preferTLS
        - "--tlsCertificateKeyFile"
        - /etc/mongod/tls.pem
        - "--tlsCAFile"
        - /etc/mongod/ca.pem
        - "--tlsAllowConnectionsWithoutCertificates"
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
        - name: tls
          mountPath: /etc/mongod
      - name: setkeeper
        image: setkeeper/keeper
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: role=mongo
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: mongo
        - name: MONGO_SSL_ENABLED
          value: "true"
        - name: MONGO_TLS_CA
          value: /etc/setkeeper/ca.pem
        - name: MONGO_TLS_CERT
          value: /etc/setkeeper/tls.pem
        ports:
        - containerPort: 8427
        readinessProbe:
          httpGet:
            path: /readyz
            port: 8427
          periodSeconds: 1
        volumeMounts:
        - name: tls
          mountPath: /etc/setkeeper
      volumes:
      - name: tls
        secret:
          secretName: tls
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
