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
      containers:
      - name: mongo
        # To change the MongoDB version, run setkeeper upgrade first.
        image: ${image}
        command:
        - mongod
        - "--replSet"
        - ${setName}
        # Otherwise, whoever can forward a port could create the first user of an empty member.
        - "--setParameter=enableLocalhostAuthBypass=false"
        ports:
        - name: mongodb
          containerPort: 27017
        volumeMounts:
        - name: data
          mountPath: /data/db
      - name: setkeeper
        image: ${sidecar}
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: ${labels}
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: ${name}
        - name: KUBERNETES_CLUSTER_DOMAIN
          value: ${domain}
  # The volumes outlive the StatefulSet. To change their size or class, run setkeeper resize first.
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: ${storage}
