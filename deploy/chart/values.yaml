# Each value is described here and validated by values.schema.json. A new set gets the defaults of `setkeeper create`: see `secureDefaults`.

# For a parent chart that names it as the `condition` of this dependency.
enabled: true

# The chart applies none of Helm's `global` values. It refuses a global storage class, registry or pull Secret until its own value for
# that is set, or this is true.
ignoreGlobal: false

# Whether `auth`, `tls`, `users`, `mongod.image` and the containers' resources get the defaults of `setkeeper create` where they are
# empty (docs/deploy/helm.md#defaults). Empty: true for a new set, and a running set keeps what it has. `helm template` and Argo CD
# can't tell which it is, so they need a value.
secureDefaults:

# The StatefulSet and its Service are named RELEASE, or RELEASE-nameOverride, or fullnameOverride. The name can't change after the
# set was created.
nameOverride: ""
fullnameOverride: ""

# The number of members. Use an odd number: four members survive the loss of only one, like three. Empty: three for a new set.
# An upgrade scales a set only if this value has changed, so `kubectl scale` is not undone.
replicas:

# An upgrade stops if it would undo a change of the running set. To proceed anyway, set this to the token in the error message.
confirm: ""

# The name of the replica set, which is also in the connection string. It can't change after the set was initiated.
replicaSet: rs0

# A running replica set that the members join, instead of initiating one (docs/deploy/migrate.md). `replicaSet`, `mongod.image`, `auth` and
# `tls` must match it: `setkeeper create NAME --join SOURCE --chart-values` writes them. Remove this after `setkeeper migrate --finish`.
join:
  # Its members, as HOST:PORT.
  seeds: []
  # Whether the members join as its standby: `create --standby-of SOURCE --chart-values`. Keep these values, whichever site is active.
  standby: false
  # Its settings.replicaSetId. With it, the members refuse any other set at these addresses.
  replicaSetId: ""
  # Its workload, such as old/statefulset/mongodb. `setkeeper migrate --finish` prints how to remove it.
  source: ""
  # Its members outside this namespace, as in the `from` of a NetworkPolicy.
  from: []

# The labels that select the pods of this set and no others. Empty: `role: NAME, environment: test`. They can't
# change after the StatefulSet was created.
labels: {}

# A sharded cluster instead of a replica set (docs/deploy/helm.md#sharded-clusters). The other values then describe each shard, and
# apply to config servers and routers where these have none of their own.
sharding:
  # The number of shards, RELEASE-shard-0 and so on. 0: a replica set. A running release can't change between the two.
  shards: 0
  # The numbers of the shards to drain and remove from the cluster, such as [2]. Afterwards lower `shards`.
  drain: []
  # The numbers below `shards` that get no StatefulSet: those of removed shards that were not the last.
  omit: []
  configServers:
    # Empty: `replicas`, but at most three.
    replicas:
    # Additional arguments. Of `mongod.args`, they get only those for authentication, TLS and the network.
    args: []
    # Empty: `mongod.resources`.
    resources: {}
    storage:
      size: 20Gi
      # Empty: `storage.className`. "": the cluster's default class.
      className:
  routers:
    # Empty: two.
    replicas:
    # For mongos, as for the config servers.
    args: []
    resources: {}
  # Whether `setkeeper shard` has made this release's replica set a shard. The release then has only this part of the cluster.
  converted: false

mongod:
  # MongoDB 5.0 or later; 4.4 for an existing set. Upgrade it in a separate step. Empty: docker.io/library/mongo:8.0.40 for a
  # new set, and a running set keeps its image. Argo CD needs a value, and `helm template` gives mongo without `secureDefaults`.
  image: ""
  # Empty: Kubernetes chooses by the tag.
  pullPolicy: ""
  # Additional arguments for mongod, such as ["--slowms", "200"]. The chart refuses those with which mongod
  # would not work, and warns of unknown ones (docs/reference/checks.md#options-of-mongod-and-mongos).
  args: []
  # Its environment variables. Backups and routers inherit GLIBC_TUNABLES (docs/deploy/scheduling.md#linux-kernels).
  env: {}
  # Whether mongod gets two parameters that let a secondary detect sooner that the primary's node has failed
  # (docs/concepts/failover.md). A parameter of the same name in `args` wins.
  failoverParameters: true
  # Whether mongod gets the liveness probe through which the sidecar has it restarted when it stalls or hangs. The probe
  # needs bash: disable it for an image that has none.
  restartProbe: true
  # Whether mongod uses IPv6, too (--ipv6). It must, if the pods' first or only address is IPv6 (docs/deploy/networking.md#ipv6).
  ipv6: false
  # Empty: 500m of CPU and 2Gi of memory, which is also the limit. mongod sizes its cache by the limit, or else by its node's memory.
  resources: {}
  # The security context of mongod's container, as the Pod Security Standard "restricted" demands it. 999 is the user in
  # MongoDB's image. mongod must own its files, so a release whose mongods run as root ignores this and
  # `podSecurityContext` until you set `storage.chown`. In both, "" removes a field, and `enabled: false` all of them.
  securityContext:
    runAsUser: 999
    runAsNonRoot: true
    allowPrivilegeEscalation: false
    capabilities:
      drop: [ALL]
    seccompProfile:
      type: RuntimeDefault

# The oplog of every member (docs/operate/storage.md#enlarge-the-oplog).
oplog:
  # At least 990Mi. Config servers ignore it. Empty: each member keeps its size, at first 5% of its volume.
  size: ""
  # How long entries are kept regardless of the size, such as 72h or 3d. A change restarts the members.
  minRetention: ""

keeper:
  # Empty: localhost/setkeeper/keeper with this chart's appVersion as its tag.
  image: ""
  pullPolicy: ""
  # Whether Setkeeper runs as a native sidecar, which starts before mongod and stops after it: "auto" (if the API server
  # is Kubernetes 1.32 or later, so that every node is 1.29 or later), "always" or "never".
  nativeSidecar: auto
  # Additional settings, as environment variables (docs/reference/sidecar.md), such as {SETKEEPER_LOG_FORMAT: json}.
  env: {}
  # Empty: 50m of CPU and 160Mi of memory, with a limit of 256Mi.
  resources: {}

# The names of image pull Secrets in the namespace of the release.
imagePullSecrets: []

storage:
  # The size of each member's volume. Kubernetes does not allow a change in an existing StatefulSet: run
  # `setkeeper resize` first, and write the new size here.
  size: 100Gi
  # Empty: the cluster's default class.
  className: ""
  # Whether an init container that runs as root changes the owner of existing files to `mongod.securityContext.runAsUser`. Needed once,
  # for volumes that a mongod has used as root. The namespace must allow it.
  chown: false

auth:
  # The name of a Secret with the keys `username`, `password` and `key`. The first two are the sidecars' user, which
  # they create with the role root in a set without users. `key` is the key file of the mongods. Empty: see
  # `generate`.
  secret: ""
  # Whether the chart generates that Secret, as RELEASE-auth, if `secret` is empty. false: no authentication. Empty: true for a new set.
  generate:
  # "required", or "transition" (--transitionToAuth): authentication is optional. To enable or disable it, a running set
  # must pass through "transition". `setkeeper auth` performs these steps for you.
  mode: required

tls:
  # The name of a Secret with two files: a certificate together with its key, and the certificate of the CA. All members
  # use the same certificate, so it must cover all their names: *.RELEASE.NAMESPACE.svc.cluster.local. Empty: no TLS,
  # unless one of the next four values creates the Secret RELEASE-tls.
  secret: ""
  # Whether the chart generates a CA and a certificate, if no other value names a source. `setkeeper rotate certificates` renews them.
  # Empty: true for a new set.
  generate:
  # cert-manager issues and renews the certificate: with a new CA, or with the Issuer or ClusterIssuer of this name.
  certManager: false
  issuer: ""
  clusterIssuer: ""
  # Whether the sidecars introduce a new CA in steps (docs/security/tls.md#when-the-issuers-ca-changes). A change restarts the pods.
  # Empty: true with `issuer` or `clusterIssuer`, but a running set that Helm can see stays as it is.
  activeSecret:
  # Further DNS names in a generated or issued certificate. With `generate`, delete the Secret RELEASE-tls before you add one.
  extraNames: []
  # Whether clients need no certificate of their own. Empty: false with `secret`, and true otherwise.
  clientsWithoutCertificates:
  # The keys in that Secret. The defaults are those of cert-manager with `additionalOutputFormats: [{type:
  # CombinedPEM}]`.
  certificate: tls-combined.pem
  ca: ca.crt
  # How mongod uses TLS (--tlsMode). A set that runs without TLS gets it in three steps, each after the other one is
  # complete: allowTLS (nobody uses TLS yet), preferTLS (members and sidecars do, clients may), requireTLS (clients
  # must). To disable TLS, reverse the steps. `setkeeper tls` performs them for you (docs/security/tls.md).
  mode: requireTLS

# The users of applications. KEY gets the Secret RELEASE-KEY with a generated password, and the Secret RELEASE-KEY-connection for
# the application. `name` is the user's name, if that is not KEY. `secret` names a Secret of your own instead. false removes a key.
# `connectionOptions` adds driver options to those for a fast failover, which every new user gets.
# Empty: a new set with authentication gets the user app, with readWrite on the database that has the set's name.
#   app: {database: shop, roles: [readWrite, read@reports], connectionOptions: "appName=shop&maxPoolSize=20"}
#   billing: {secret: billing-user}
users: {}

# Custom roles, in the same way. They may inherit `roles`.
#   auditor: {database: shop, privileges: [{resource: {db: shop, collection: orders}, actions: [find]}]}
roles: {}

# What happens to generated keys and passwords where the chart can't read the cluster, as under `helm template` and Argo CD:
# "refuse", "generate" (new ones each time), or "omit". See docs/deploy/gitops.md#generated-secrets.
withoutCluster: refuse

# Routable names for the members, for replication with members outside the cluster: a pattern as in `external.pattern`, which may
# have IPv4 addresses. The other values of `external` apply to their Services. See docs/deploy/member-names.md.
memberNames: ""

external:
  # The members' addresses for clients outside the cluster, such as mongo-{ordinal}.db.example.org:27017 or
  # db.example.org:{30000+ordinal}. Each pod gets a Service POD-external. Requires TLS and authentication.
  # Of a sharded cluster, only the routers are exposed. "none" disables external access.
  pattern: ""
  # LoadBalancer, NodePort, or ClusterIP for a gateway that passes TLS through. Empty: the type that fits the pattern.
  serviceType: ""
  # Annotations of these Services. {ordinal} stands for the pod's.
  annotations: {}
  # The CIDRs that may connect to the load balancers. Empty: all.
  sourceRanges: []

backup:
  # The name of a Secret with restic's variables: RESTIC_REPOSITORY, RESTIC_PASSWORD, and the credentials of the storage, such
  # as AWS_ACCESS_KEY_ID. Its keys become variables of the backup process. Empty: no backups.
  secret: ""
  # A Secret whose RESTIC_PASSWORD overrides that of `secret`. setkeeper rotate backup-password creates one.
  passwordSecret: ""
  # The same for a second repository, which receives a copy of the backups (docs/backup/repositories.md).
  second:
    secret: ""
    passwordSecret: ""
    # A Secret whose key ca.crt has that storage's private CA. To use it, give `secret` the key
    # RESTIC_CACERT=/etc/setkeeper/backup-second-ca/ca.crt, which stays with the repository after a move.
    caSecret: ""
  # The image of the backup process. Empty: derived from `keeper.image`, such as
  # registry.example.org/setkeeper/backup:1.0 for registry.example.org/setkeeper/keeper:1.0. Required if the name
  # of `keeper.image` does not end in /keeper.
  image: ""
  pullPolicy: ""
  # The interval between base backups, from 1m to 24h, counted from 03:00.
  every: 24h
  # The interval at which the oplog is archived, from 10s to 1m. A shorter one loses fewer writes in a disaster, and runs restic more often.
  archiveEvery: 1m
  # The longest time that a restore should take, such as 30m. Additional base backups keep it, at most one an hour.
  # auto: one hour, or twice the time for the base backup alone if that is more. none: no target.
  recoveryTime: auto
  # Whether a restore test follows each base backup. Turn it off only if the backups are tested at an isolated repository
  # (docs/backup/configure.md#turn-the-restore-test-off). With false, a memory request of 1Gi in `resources` becomes 512Mi.
  restoreTest: true
  # A CronJob RELEASE-restore-test that runs the restore test, instead of the members' pods. A sharded cluster has one for all parts.
  restoreTestJob:
    # With true, a memory request of 1Gi in `backup.resources` becomes 416Mi. A change restarts the members. Empty: true for new
    # backups of MongoDB 7.0 or later without `snapshotClass` and a `workVolume.size`, and existing backups stay as they are.
    # With `helm template` and Argo CD, empty means false.
    enabled:
    # The size of its PVC, which `helm uninstall` deletes. none: the disk of the node. Empty: 1.5 times the largest `storage.size`, but
    # none up to 20Gi, for static volumes, and if `workVolume.size` is none. An existing PVC only changes if this is larger, or none.
    volumeSize: ""
    # Empty: `storage.className`. To change it, delete the PVC first.
    className: ""
    # This limit is raised to mongod's, if that is higher. Any other one stays.
    resources:
      requests: {cpu: 50m, memory: 1Gi}
      limits: {memory: 2560Mi}
  # Whether a new or replaced member starts from the backup, in the init container `seed`. With false, it makes an initial sync.
  seed: true
  # Whether base backups may briefly pause the writes while the set has only one or two members. Otherwise it then takes none.
  pauseWrites: false
  # The point-in-time recovery window, and how many older base backups are kept, such as 7d,daily=30,weekly=8,monthly=12.
  # A shorter value applies only after `setkeeper backup acknowledge --retention VALUE`.
  keep: 14d
  # The name of a Secret whose key ca.crt has the private CA of the storage. Empty: the public CAs.
  caSecret: ""
  # The cloud identity with which the backups open their storage, so that `secret` needs no keys (docs/backup/cloud-identity.md):
  # arn:aws:iam::ACCOUNT:role/NAME, gke:PROJECT or azure:STORAGE_ACCOUNT/TENANT_ID/CLIENT_ID.
  identity: ""
  # The VolumeSnapshotClass for the members' volumes. With it, a member is locked only for seconds, and its pod needs no disk for a
  # copy of the data. The pods' ServiceAccount may then create pods. Empty: the files are copied.
  snapshotClass: ""
  # A restore test starts a mongod with a cache of 0.25 GiB. A very large write needs a larger cache, and a
  # memory limit of 2.5 GiB or more. With `restoreTestJob` and no work volume, `requests` get 2Gi of ephemeral-storage by default.
  # Empty: 50m of CPU and 1Gi of memory, with a limit of 2560Mi.
  resources: {}
  workVolume:
    # The size of the backups' scratch volume, which exists as long as the pod. docs/backup/configure.md#disk-space says what it needs.
    # none: the disk of the node. Empty: new backups get 1.5 times a `storage.size` of more than 20Gi, and keep that.
    # Without a restore test in the pods, they get none from MongoDB 7.0 on. With `helm template` and Argo CD, empty means none.
    size: ""
    # Empty: `storage.className`. With `helm template` and Argo CD, and for an existing volume without a class: the cluster's default.
    className: ""

# A CronJob that runs `setkeeper maintain` from the sidecar's image, with its own ServiceAccount.
maintenance:
  # Empty: true for a new set with TLS, for a set that has the CronJob already, and if one of the next six values is set.
  enabled:
  # Empty: "*/10 * * * *".
  schedule: ""
  # The size up to which each volume may grow, such as 500Gi. Empty: volumes don't grow.
  maxStorage: ""
  # The minimum time between two expansions of a volume. Empty: 6h.
  expansionInterval: ""
  # Whether a member that is too stale or damaged gets a new volume and an initial sync.
  autoRebuild: false
  # Whether a member is moved off a node or zone that has a majority, if necessary with a new volume.
  autoSpread: false
  # The lifetime of renewed certificates. Empty: 730d.
  certificateLifetime: ""
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 384Mi}

# The domain that the cluster appends to the names of Services.
clusterDomain: cluster.local

# "OrderedReady" starts one pod after the other, "Parallel" all at once. It can't change after the StatefulSet was
# created.
podManagementPolicy: OrderedReady

# In seconds. The primary needs time to step down, and mongod to shut down. A secondary quiesces for 15 s before it
# exits.
terminationGracePeriodSeconds: 60

zones:
  # Whether the members are spread over nodes and zones: "preferred" (if there are enough), "required" (a node for each
  # member and at least three zones, or a member is not scheduled), or "none". Your own `affinity` applies as well.
  spread: preferred
  # Whether each member gets its zone as a tag in the config. For that, a ClusterRole allows the sidecars to read nodes.
  tags: false

# Whether there is a Service RELEASE-primary, for clients that can't follow a replica set.
primaryService: true

# The address families of the Services, such as [IPv4, IPv6]. Empty: the cluster's first family. IPv6 here implies mongod.ipv6. For a
# running set, roll out mongod.ipv6 first (docs/deploy/networking.md#ipv6).
ipFamilies: []

networkPolicy:
  # Whether only pods of the release's namespace, and of namespaces with these labels, may connect to the members.
  enabled: true
  # Empty: {setkeeper.io/client: "true"}. null: no other namespace. In a parent chart's values.yaml write
  # false instead, because Helm 4 ignores null there.
  clientNamespaces: {}
  # Whether those clients may also read the sidecars' metrics on port 8427. Prometheus does not need this: see `monitoring`.
  # Empty: false for a new release, and an upgrade keeps what the release has.
  metricsForClients:
  # Further TCP ports of the pods that the same clients may use, such as [9216].
  extraPorts: []
  # Further rules, as in a NetworkPolicy's `ingress`. In a sharded cluster, only the routers get them.
  extraIngress: []
  # Whether the policy allows the tunnel and the probes of Istio's ambient mode. Without that mesh, nothing uses these rules.
  istioAmbient: true

monitoring:
  # Whether Prometheus reads the sidecars' metrics. This and `alerts` are objects of the Prometheus Operator.
  metrics: false
  # The labels of Prometheus' namespace. The NetworkPolicy allows it to reach the metrics port only. Empty:
  # {kubernetes.io/metadata.name: monitoring}.
  namespaces: {}
  # Whether there are alerts, and a dashboard in a ConfigMap that Grafana's sidecar loads. Both are for all replica sets, so one
  # release is enough.
  alerts: false
  board: false
  # The labels by which the Prometheus Operator selects its objects, such as {release: kube-prometheus-stack}.
  labels: {}

# Whether a drain may evict only one member at a time. Disable it if you have a PodDisruptionBudget of your own that
# selects these pods: Kubernetes evicts no pod that has two.
disruptionBudget: true

# The security context of the pods. fsGroup lets mongod's user use the volume. Set `enabled: false` for volumes whose
# files can't change their group.
podSecurityContext:
  fsGroup: 999
  fsGroupChangePolicy: OnRootMismatch

# Labels and annotations of all objects. The members' pods have `podLabels` and `podAnnotations` instead.
commonLabels: {}
commonAnnotations: {}

statefulSet:
  # Annotations of the StatefulSet, such as {setkeeper.io/election-timeout: 5s} (docs/reference/sidecar.md#annotations).
  annotations: {}

service:
  # Annotations of both Services.
  annotations: {}

serviceAccount:
  # Whether only the sidecar gets the token, and not every container. A change restarts the pods. Empty: true for a new set, and a
  # running set stays as it is.
  sidecarOnlyToken:
  labels: {}
  # Annotations of the pods' ServiceAccount. For the backups' cloud identity, prefer backup.identity.
  annotations: {}

# Settings of the pods, passed on to Kubernetes unchanged.
podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
