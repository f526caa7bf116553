# Values for Setkeeper's chart.
fullnameOverride: shop
replicaSet: rs0
replicas: 3
clusterDomain: cluster.local
labels:
  app.kubernetes.io/instance: shop
  app.kubernetes.io/name: mongodb
join:
  replicaSetId: "123456789012345678901234"
  seeds:
  - old-0.old-headless.legacy.svc.cluster.local:27017
  source: legacy/statefulset/old
  from:
  - namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: legacy
    podSelector:
      matchLabels:
        app: old
        component: mongodb
  - namespaceSelector:
      matchLabels:
        kubernetes.io/metadata.name: legacy
    podSelector:
      matchLabels:
        app: old
        component: arbiter
mongod:
  image: docker.io/library/mongo:7.0.14
  resources:
    requests:
      cpu: "1"
      memory: "2Gi"
    limits:
      memory: "2Gi"
keeper:
  image: setkeeper/keeper:1
storage:
  size: "8Gi"
auth:
  generate: false
  secret: shop-auth
  mode: required
tls:
  generate: false
  mode: requireTLS
  clientsWithoutCertificates: true
  secret: shop-tls
users:
  app:
    name: shop-app
    database: shop
    roles:
    - readWrite
backup:
  secret: shop-backup
  keep: "7d"
  caSecret: storage-ca
