# The defaults of a new set as explicit values, except that the user's database is app. The chart reads its default resources from this
# file, so change only a copy. values.yaml describes each value.
mongod:
  # mongod sizes its cache by the memory limit. A CPU limit would delay heartbeats.
  resources:
    requests: {cpu: 500m, memory: 2Gi}
    limits: {memory: 2Gi}

keeper:
  resources:
    requests: {cpu: 50m, memory: 160Mi}
    limits: {memory: 256Mi}

auth:
  generate: true

tls:
  # To let cert-manager issue it, add `certManager: true`, `issuer` or `clusterIssuer`.
  generate: true

users:
  # The application mounts the Secret RELEASE-app-connection.
  app: {database: app, roles: [readWrite]}

backup:
  # Add `secret` to enable backups. A restore test in the pods runs a second mongod. With its CronJob, 1Gi becomes 416Mi.
  resources:
    requests: {cpu: 50m, memory: 1Gi}
    limits: {memory: 2560Mi}
