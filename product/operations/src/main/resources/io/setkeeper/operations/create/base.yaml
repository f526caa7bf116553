---
# Gives each member its stable DNS name.
apiVersion: v1
kind: Service
metadata:
  name: ${name}
  namespace: ${namespace}
spec:
  ports:
  - name: mongodb
    port: 27017
  selector:
    app.kubernetes.io/name: mongodb
    app.kubernetes.io/instance: ${name}
---
# The members. Each pod runs a mongod, and the sidecar that keeps it in the replica set.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ${name}
  namespace: ${namespace}
  annotations:
    # The Secrets that declare users. After you add one, setkeeper modernize --in-place adds what it needs.
    setkeeper.io/users: ${userSecret}
spec:
  serviceName: ${name}
  # The replica set follows this number. Four members survive the loss of only one, like three.
  replicas: ${replicas}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mongodb
        app.kubernetes.io/instance: ${name}
    spec:
      # Lets mongod use its volume.
      securityContext:
        fsGroup: ${uid}
        fsGroupChangePolicy: OnRootMismatch
      initContainers:
      # mongod rejects a group-readable key file, such as a mounted Secret, so it gets a private copy.
      - name: key
        image: ${image}
        command: [install, "-m", "0400", /etc/secret/key, /etc/mongod/key/key]
        volumeMounts:
        - name: keeper-key
          mountPath: /etc/secret
          readOnly: true
        - name: key
          mountPath: /etc/mongod/key
      containers:
      - name: mongo
        # To change the MongoDB version, run setkeeper upgrade first.
        image: ${image}
        command:
        - mongod
        - "--replSet"
        - ${name}
        # Members authenticate to each other with the key file, and clients must authenticate too.
        - "--keyFile"
        - /etc/mongod/key/key
        # Every client needs TLS, but no certificate of its own.
        - "--tlsMode"
        - requireTLS
        - "--tlsCertificateKeyFile"
        - /etc/mongod/tls/tls-combined.pem
        - "--tlsCAFile"
        - /etc/mongod/tls/ca.crt
        - "--tlsAllowConnectionsWithoutCertificates"
        ports:
        - name: mongodb
          containerPort: 27017
        volumeMounts:
        - name: data
          mountPath: /data/db
        - name: key
          mountPath: /etc/mongod/key
          readOnly: true
        - name: tls
          mountPath: /etc/mongod/tls
          readOnly: true
      - name: setkeeper
        image: ${sidecar}
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: ${labels}
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: ${name}
        - name: KUBERNETES_CLUSTER_DOMAIN
          value: ${domain}
        - name: MONGODB_USERNAME
          valueFrom:
            secretKeyRef:
              name: ${authSecret}
              key: username
        - name: MONGODB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: ${authSecret}
              key: password
        - name: SETKEEPER_KEY_FILE
          value: /etc/setkeeper/key/key
        - name: MONGO_SSL_ENABLED
          value: "true"
        - name: MONGO_TLS_CA
          value: /etc/setkeeper/tls/ca.crt
        - name: MONGO_TLS_CERT
          value: /etc/setkeeper/tls/tls-combined.pem
        volumeMounts:
        - name: keeper-key
          mountPath: /etc/setkeeper/key
          readOnly: true
        - name: tls
          mountPath: /etc/setkeeper/tls
          readOnly: true
      volumes:
      - name: key
        emptyDir:
          medium: Memory
      # 292 is the mode 0444: mongod and the sidecar are different users.
      - name: keeper-key
        secret:
          secretName: ${authSecret}
          defaultMode: 292
          items:
          - key: key
            path: key
      - name: tls
        secret:
          secretName: ${tlsSecret}
          defaultMode: 292
  # The volumes outlive the StatefulSet. To change their size or class, run setkeeper resize first.
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: ${storage}
