--- # access.yaml
# The identity of the pods.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: db-setkeeper
  namespace: shop
---
# The permissions that the sidecar needs, and no others.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-setkeeper
  namespace: shop
rules:
# Reads the desired state of the set.
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [db]
  verbs: [get, list, watch]
# Reads the pods.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
# Writes the role label and the newest decision on its own pod. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    db-0, db-1, db-2, db-3, db-4, db-5, db-6, db-7, db-8, db-9, db-10, db-11, db-12, db-13, db-14, db-15, db-16,
    db-17, db-18, db-19, db-20, db-21, db-22, db-23, db-24, db-25, db-26, db-27, db-28, db-29, db-30, db-31, db-32, db-33,
    db-34, db-35, db-36, db-37, db-38, db-39, db-40, db-41, db-42, db-43, db-44, db-45, db-46, db-47, db-48, db-49]
  verbs: [patch]
# Finds volumes that may hold a config. Until that is known, no set is initiated.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# Maintains the state ConfigMap.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [db-setkeeper]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
# Decides which sidecar initiates the set.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [db-setkeeper]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# Events, which kubectl describe shows.
- apiGroups: [""]
  resources: [events]
  verbs: [get, create, patch]
---
# It grants the Role to the pods' ServiceAccount.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-setkeeper
  namespace: shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-setkeeper
subjects:
- kind: ServiceAccount
  name: db-setkeeper
  namespace: shop
---
# The StatefulSet declares users or roles.
# The sidecar may read their Secrets, and no others.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-users
  namespace: shop
  labels:
    setkeeper.io/users-of: db
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-app]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-app-connection]
  verbs: [get, list, watch, patch]
---
# The StatefulSet declares users or roles.
# The sidecar may read their Secrets, and no others.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-users
  namespace: shop
  labels:
    setkeeper.io/users-of: db
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-users
subjects:
- kind: ServiceAccount
  name: db-setkeeper
  namespace: shop
---
# The sidecar writes the user's connection string into it.
apiVersion: v1
kind: Secret
metadata:
  name: db-app-connection
  namespace: shop
  labels:
    setkeeper.io/users-of: db
# The sidecar writes the data when the user exists.
type: servicebinding.io/mongodb
---
# Requested with --backup-snapshots: a member is locked only until its volume has a snapshot.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-snapshot
  namespace: shop
  labels:
    setkeeper.io/snapshot-of: db
rules:
# Whoever may create pods can read every Secret of the namespace.
# Kubernetes can't restrict `create` by name.
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  verbs: [create]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  verbs: [create]
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  resourceNames: [db-snapshot]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  resourceNames: [db-snapshot]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: [db-snapshot]
  verbs: [get]
---
# Requested with --backup-snapshots: a member is locked only until its volume has a snapshot.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-snapshot
  namespace: shop
  labels:
    setkeeper.io/snapshot-of: db
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-snapshot
subjects:
- kind: ServiceAccount
  name: db-setkeeper
  namespace: shop
--- # certificates.yaml
# The set's own CA. No pod mounts its private key.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: db-self-signed
  namespace: shop
spec:
  selfSigned: {}
---
# The set's own CA. No pod mounts its private key.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: db-ca
  namespace: shop
spec:
  secretName: db-ca
  issuerRef:
    kind: Issuer
    name: db-self-signed
  commonName: db-ca
  isCA: true
  duration: "87600h0m0s"
  privateKey:
    rotationPolicy: Never
---
# The set's own CA. No pod mounts its private key.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: db-ca
  namespace: shop
spec:
  ca:
    secretName: db-ca
---
# The members' certificate.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: db-tls
  namespace: shop
spec:
  secretName: db-tls
  issuerRef:
    kind: Issuer
    name: db-ca
  commonName: db
  dnsNames:
  - "*.db.shop.svc.cluster.local"
  - "*.db.shop.svc"
  - "*.db.shop"
  - db.shop.svc.cluster.local
  - db.shop.svc
  - db.shop
  - db
  - db-primary.shop.svc.cluster.local
  - db-primary.shop.svc
  - db-primary.shop
  - db-primary
  - localhost
  - "*.example.org"
  usages:
  - "digital signature"
  - "key encipherment"
  - "server auth"
  - "client auth"
  privateKey:
    rotationPolicy: Always
  additionalOutputFormats:
  - type: CombinedPEM
--- # maintenance.yaml
# What the maintenance CronJob may do with this set.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-maintain
  namespace: shop
  labels:
    setkeeper.io/maintenance-of: db
rules:
# Kubernetes can't restrict `list` and `create` to a set.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list]
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims, services]
  verbs: [get, list]
- apiGroups: [""]
  resources: [events]
  verbs: [get, list, create, patch]
# Records each run, and the progress of its operations.
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [db]
  verbs: [patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [db-setkeeper]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [db-setkeeper]
  verbs: [get]
# Authenticates to the members, and renews their certificate.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-auth, db-ca, db-tls]
  verbs: [get]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-tls]
  verbs: [patch]
# Diagnoses and restarts the pods. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods/portforward]
  resourceNames: [
    db-0, db-1, db-2, db-3, db-4, db-5, db-6, db-7, db-8, db-9, db-10, db-11, db-12, db-13, db-14, db-15, db-16,
    db-17, db-18, db-19, db-20, db-21, db-22, db-23, db-24, db-25, db-26, db-27, db-28, db-29, db-30, db-31, db-32, db-33,
    db-34, db-35, db-36, db-37, db-38, db-39, db-40, db-41, db-42, db-43, db-44, db-45, db-46, db-47, db-48, db-49]
  verbs: [get, create]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: [
    db-0, db-1, db-2, db-3, db-4, db-5, db-6, db-7, db-8, db-9, db-10, db-11, db-12, db-13, db-14, db-15, db-16,
    db-17, db-18, db-19, db-20, db-21, db-22, db-23, db-24, db-25, db-26, db-27, db-28, db-29, db-30, db-31, db-32, db-33,
    db-34, db-35, db-36, db-37, db-38, db-39, db-40, db-41, db-42, db-43, db-44, db-45, db-46, db-47, db-48, db-49]
  verbs: [get]
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    db-0, db-1, db-2, db-3, db-4, db-5, db-6, db-7, db-8, db-9, db-10, db-11, db-12, db-13, db-14, db-15, db-16,
    db-17, db-18, db-19, db-20, db-21, db-22, db-23, db-24, db-25, db-26, db-27, db-28, db-29, db-30, db-31, db-32, db-33,
    db-34, db-35, db-36, db-37, db-38, db-39, db-40, db-41, db-42, db-43, db-44, db-45, db-46, db-47, db-48, db-49]
  verbs: [delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  resourceNames: [
    data-db-0, data-db-1, data-db-2, data-db-3, data-db-4, data-db-5, data-db-6, data-db-7, data-db-8, data-db-9,
    data-db-10, data-db-11, data-db-12, data-db-13, data-db-14, data-db-15, data-db-16, data-db-17, data-db-18, data-db-19,
    data-db-20, data-db-21, data-db-22, data-db-23, data-db-24, data-db-25, data-db-26, data-db-27, data-db-28, data-db-29,
    data-db-30, data-db-31, data-db-32, data-db-33, data-db-34, data-db-35, data-db-36, data-db-37, data-db-38, data-db-39,
    data-db-40, data-db-41, data-db-42, data-db-43, data-db-44, data-db-45, data-db-46, data-db-47, data-db-48, data-db-49]
  verbs: [patch, delete]
# Before a rebuild, a dry run checks that a new PVC would be accepted.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [create]
# Before a member moves, short-lived placeholders test for room and keep it off crowded nodes.
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
- apiGroups: [""]
  resources: [pods]
  resourceNames: [db-spread-0, db-spread-1, db-spread-2, db-spread-3, db-spread-4, db-spread-5, db-spread-6, db-spread-7, db-spread-8]
  verbs: [delete]
---
# It grants the Role to the CronJob's ServiceAccount.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-maintain
  namespace: shop
  labels:
    setkeeper.io/maintenance-of: db
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-maintain
subjects:
- kind: ServiceAccount
  name: db-maintain
  namespace: shop
---
# The CronJob's own identity, so that the database pods gain no permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: db-maintain
  namespace: shop
  labels:
    setkeeper.io/maintenance-of: db
---
# Renews certificates, grows volumes and rebuilds members, as far as the StatefulSet's annotations allow.
# To change the policy or the schedule, run setkeeper modernize --in-place.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: db-maintain
  namespace: shop
  labels:
    setkeeper.io/maintenance-of: db
spec:
  schedule: "*/10 * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      # The next run resumes whatever this one leaves unfinished.
      backoffLimit: 0
      activeDeadlineSeconds: 1800
      # A failed Job keeps alerts such as KubeJobFailed firing until it is deleted.
      ttlSecondsAfterFinished: 3600
      template:
        # The proxy of a service mesh would keep the pod from finishing.
        metadata:
          labels:
            setkeeper.io/maintenance-of: db
            sidecar.istio.io/inject: "false"
          annotations:
            linkerd.io/inject: disabled
            karpenter.sh/do-not-disrupt: "true"
        spec:
          serviceAccountName: db-maintain
          restartPolicy: Never
          terminationGracePeriodSeconds: 0
          imagePullSecrets:
          - name: extra
          containers:
          - name: maintain
            image: registry.example/sidecar:1
            command: [/opt/setkeeper/java/bin/java, "@/opt/setkeeper/maintain"]
            args: [db]
            terminationMessagePolicy: FallbackToLogsOnError
            resources:
              requests:
                cpu: 50m
                memory: 192Mi
              limits:
                memory: 384Mi
            securityContext:
              runAsNonRoot: true
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
              capabilities:
                drop: [ALL]
              seccompProfile:
                type: RuntimeDefault
            volumeMounts:
            - name: tmp
              mountPath: /tmp
          volumes:
          - name: tmp
            emptyDir: {}
--- # network.yaml
# Gives each member its stable DNS name.
apiVersion: v1
kind: Service
metadata:
  name: db
  namespace: shop
spec:
  ports:
  - name: mongodb
    port: 27017
  clusterIP: None
  # A member must be reachable before its pod is ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: mongodb
    app.kubernetes.io/instance: db
---
# For clients that can't follow a replica set by themselves.
# It selects by the label setkeeper.io/role, which the sidecar sets.
apiVersion: v1
kind: Service
metadata:
  name: db-primary
  namespace: shop
spec:
  ports:
  - name: mongodb
    port: 27017
  selector:
    setkeeper.io/role: primary
    app.kubernetes.io/instance: db
    app.kubernetes.io/name: mongodb
---
# Only pods in the same namespace, and in namespaces with the label setkeeper.io/client: "true", can connect to the mongods.
# Label the namespaces of your clients. Prometheus needs a policy of its own.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: mongodb
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          setkeeper.io/client: "true"
    ports:
    - port: 27017
    # In Istio's ambient mode, every connection from the mesh arrives at this port.
    - port: 15008
  # In Istio's ambient mode, the kubelet's probes and hooks come from this address.
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
---
# A driver connects to each member.
# This address must route to this Service.
apiVersion: v1
kind: Service
metadata:
  name: db-0-external
  namespace: shop
  annotations:
    external-dns.alpha.kubernetes.io/hostname: db-0.example.org
    external-dns.kubernetes.io/hostname: db-0.example.org
spec:
  type: LoadBalancer
  # A member must be reachable before its pod is ready.
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 443
    targetPort: 27017
  selector:
    statefulset.kubernetes.io/pod-name: db-0
---
# A driver connects to each member.
# This address must route to this Service.
apiVersion: v1
kind: Service
metadata:
  name: db-1-external
  namespace: shop
  annotations:
    external-dns.alpha.kubernetes.io/hostname: db-1.example.org
    external-dns.kubernetes.io/hostname: db-1.example.org
spec:
  type: LoadBalancer
  # A member must be reachable before its pod is ready.
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 443
    targetPort: 27017
  selector:
    statefulset.kubernetes.io/pod-name: db-1
---
# A driver connects to each member.
# This address must route to this Service.
apiVersion: v1
kind: Service
metadata:
  name: db-2-external
  namespace: shop
  annotations:
    external-dns.alpha.kubernetes.io/hostname: db-2.example.org
    external-dns.kubernetes.io/hostname: db-2.example.org
spec:
  type: LoadBalancer
  # A member must be reachable before its pod is ready.
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 443
    targetPort: 27017
  selector:
    statefulset.kubernetes.io/pod-name: db-2
---
# NetworkPolicy db would block external clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db-external
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: mongodb
  policyTypes:
  - Ingress
  ingress:
  # For every source. To limit them, add `from` with an ipBlock.
  - ports:
    - port: 27017
--- # statefulset.yaml
# A drain must not stop a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: db
  namespace: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: mongodb
---
# The members. Each pod runs a mongod, and the sidecar that keeps it in the replica set.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
  namespace: shop
  annotations:
    # The Secrets that declare users. After you add one, setkeeper modernize --in-place adds what it needs.
    setkeeper.io/users: db-app
    # The cluster has this StorageClass, so setkeeper check does not look for it in these files.
    check.setkeeper.io/storage-class: extra
    # setkeeper up disables backups, so that a local sandbox never writes to their repository.
    sandbox.setkeeper.io/backups: "false"
    setkeeper.io/external: "db-{ordinal}.example.org:443"
    maintain.setkeeper.io/schedule: "*/10 * * * *"
    maintain.setkeeper.io/spread: "true"
spec:
  serviceName: db
  # The replica set follows this number. Four members survive the loss of only one, like three.
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: db
      app.kubernetes.io/name: mongodb
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mongodb
        app.kubernetes.io/instance: db
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "backup-program,backup-work"
    spec:
      # Lets mongod use its volume.
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
      imagePullSecrets:
      - name: extra
      initContainers:
      # mongod rejects a group-readable key file, such as a mounted Secret, so it gets a private copy.
      - name: key
        image: mongo:8.0
        command: [install, "-m", "0400", /etc/secret/key, /etc/mongod/key/key]
        # Required by the Pod Security Standard "restricted".
        securityContext:
          runAsUser: 999
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        resources:
          requests:
            cpu: 50m
            memory: 160Mi
          limits:
            memory: 256Mi
        volumeMounts:
        - name: keeper-key
          mountPath: /etc/secret
          readOnly: true
        - name: key
          mountPath: /etc/mongod/key
      - name: backup-program
        image: extra
        args:
        - install
        - "/program"
        resources:
          requests:
            cpu: "10m"
            memory: "64Mi"
          limits:
            memory: 256Mi
        securityContext:
          runAsNonRoot: true
          readOnlyRootFilesystem: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - name: backup-program
          mountPath: "/program"
      # Fills an empty volume from the backups. After you change the container backup, run setkeeper modernize --in-place.
      - name: seed
        image: mongo:8.0
        command:
        - "/opt/setkeeper/java/bin/java"
        - "@/opt/setkeeper/backup"
        workingDir: "/work"
        env:
        - name: SETKEEPER_SEED_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        - name: SETKEEPER_SEED_RECORD
          valueFrom:
            configMapKeyRef:
              name: db-setkeeper
              key: state
              optional: true
        - name: SETKEEPER_SEED_SERVICE
          value: db
        - name: KUBERNETES_CLUSTER_DOMAIN
          value: cluster.local
        - name: SETKEEPER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SETKEEPER_BACKUP_OF
          value: "$(SETKEEPER_NAMESPACE)/db"
        - name: MONGODB_USERNAME
          valueFrom:
            secretKeyRef:
              name: db-auth
              key: username
        - name: MONGODB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: db-auth
              key: password
        - name: SETKEEPER_KEY_FILE
          value: "/etc/setkeeper/key/key"
        - name: MONGO_SSL_ENABLED
          value: "true"
        - name: MONGO_TLS_CA
          value: "/etc/setkeeper/tls/ca.crt"
        - name: MONGO_TLS_CERT
          value: "/etc/setkeeper/tls/tls-combined.pem"
        - name: SETKEEPER_BACKUP_KEEP
          value: "30d"
        - name: RESTIC_CACERT
          value: "/etc/setkeeper/backup-ca/ca.crt"
        - name: SETKEEPER_BACKUP_DISK_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.ephemeral-storage
        - name: SETKEEPER_BACKUP_SNAPSHOT_CLASS
          value: extra
        envFrom:
        - secretRef:
            name: db-backup
            optional: true
        - secretRef:
            name: db-backup-password
            optional: true
        securityContext:
          runAsUser: 999
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
          readOnlyRootFilesystem: true
        resources:
          requests:
            cpu: 50m
            memory: "8Gi"
          limits:
            memory: "8Gi"
        volumeMounts:
        - name: data
          mountPath: "/data/db"
        - name: keeper-key
          mountPath: "/etc/setkeeper/key"
          readOnly: true
        - name: tls
          mountPath: "/etc/setkeeper/tls"
          readOnly: true
        - name: backup-program
          mountPath: "/opt/setkeeper"
          readOnly: true
        - name: backup-work
          mountPath: "/work"
        - name: backup-ca
          mountPath: "/etc/setkeeper/backup-ca"
          readOnly: true
      - name: setkeeper
        image: registry.example/sidecar:1
        restartPolicy: Always
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: "app.kubernetes.io/name=mongodb,app.kubernetes.io/instance=db"
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: db
        - name: KUBERNETES_CLUSTER_DOMAIN
          value: cluster.local
        - name: MONGODB_USERNAME
          valueFrom:
            secretKeyRef:
              name: db-auth
              key: username
        - name: MONGODB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: db-auth
              key: password
        - name: SETKEEPER_KEY_FILE
          value: /etc/setkeeper/key/key
        - name: MONGO_SSL_ENABLED
          value: "true"
        - name: MONGO_TLS_CA
          value: /etc/setkeeper/tls/ca.crt
        - name: MONGO_TLS_CERT
          value: /etc/setkeeper/tls/tls-combined.pem
        resources:
          requests:
            cpu: 50m
            memory: 160Mi
          limits:
            memory: 256Mi
        volumeMounts:
        - name: keeper-token
          mountPath: "/var/run/secrets/kubernetes.io/serviceaccount"
          readOnly: true
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
        - name: keeper-key
          mountPath: /etc/setkeeper/key
          readOnly: true
        - name: tls
          mountPath: /etc/setkeeper/tls
          readOnly: true
        ports:
        - name: setkeeper
          containerPort: 8427
        readinessProbe:
          httpGet:
            path: /readyz
            port: 8427
          periodSeconds: 1
          timeoutSeconds: 5
        livenessProbe:
          httpGet:
            path: /healthz
            port: 8427
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 5
        securityContext:
          runAsNonRoot: true
          readOnlyRootFilesystem: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
      # The time for a primary to step down, and for mongod to shut down.
      terminationGracePeriodSeconds: 60
      serviceAccountName: db-setkeeper
      # Spreads the members over nodes and zones.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app.kubernetes.io/instance: db
                app.kubernetes.io/name: mongodb
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/instance: db
            app.kubernetes.io/name: mongodb
        minDomains: 3
      containers:
      - name: mongo
        # To change the MongoDB version, run setkeeper upgrade first.
        image: mongo:8.0
        command:
        - mongod
        - "--replSet"
        - db
        # Otherwise, whoever can forward a port could create the first user of an empty member.
        - "--setParameter=enableLocalhostAuthBypass=false"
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
        - "--bind_ip_all"
        # These two parameters let a secondary detect sooner that the primary's node has failed.
        - "--setParameter=oplogNetworkTimeoutBufferSeconds=1"
        - "--setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0"
        ports:
        - name: mongodb
          containerPort: 27017
        # Required by the Pod Security Standard "restricted".
        securityContext:
          runAsUser: 999
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          seccompProfile:
            type: RuntimeDefault
        readinessProbe:
          tcpSocket:
            port: 27017
          periodSeconds: 2
          timeoutSeconds: 5
        # Fails only when the sidecar requests the restart of a stalled mongod. The image needs bash.
        livenessProbe:
          exec:
            command:
            - bash
            - "-c"
            - "if read -r -t 60 2>/dev/null <>/run/setkeeper/restart/pipe; then echo 'the sidecar requested a restart'; exit 1; fi"
          initialDelaySeconds: 10
          periodSeconds: 1
          timeoutSeconds: 300
          failureThreshold: 2
          # A stalled mongod can't shut down, so it is killed.
          terminationGracePeriodSeconds: 1
        # mongod stops only when the sidecar allows it: after a step-down, or after its removal.
        lifecycle:
          preStop:
            httpGet:
              # Without a slash: older kubelets put one before it themselves, and //prestop leads nowhere.
              path: prestop
              port: 8427
        # If mongod fails, the sidecar reads the reason from the pod's status.
        terminationMessagePolicy: FallbackToLogsOnError
        # mongod sizes its cache by the memory limit. A CPU limit would delay heartbeats.
        resources:
          requests:
            cpu: "2"
            memory: "8Gi"
          limits:
            memory: "8Gi"
        volumeMounts:
        - name: data
          mountPath: /data/db
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
          readOnly: true
        - name: key
          mountPath: /etc/mongod/key
          readOnly: true
        - name: tls
          mountPath: /etc/mongod/tls
          readOnly: true
      # Takes the backups. It must use the same image as mongod.
      - name: backup
        image: mongo:8.0
        command:
        - "/opt/setkeeper/java/bin/java"
        - "@/opt/setkeeper/backup"
        workingDir: "/work"
        env:
        - name: SETKEEPER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SETKEEPER_BACKUP_OF
          value: "$(SETKEEPER_NAMESPACE)/db"
        - name: MONGODB_USERNAME
          valueFrom:
            secretKeyRef:
              name: db-auth
              key: username
        - name: MONGODB_PASSWORD
          valueFrom:
            secretKeyRef:
              name: db-auth
              key: password
        - name: SETKEEPER_KEY_FILE
          value: "/etc/setkeeper/key/key"
        - name: MONGO_SSL_ENABLED
          value: "true"
        - name: MONGO_TLS_CA
          value: "/etc/setkeeper/tls/ca.crt"
        - name: MONGO_TLS_CERT
          value: "/etc/setkeeper/tls/tls-combined.pem"
        - name: SETKEEPER_BACKUP_KEEP
          value: "30d"
        - name: RESTIC_CACERT
          value: "/etc/setkeeper/backup-ca/ca.crt"
        - name: SETKEEPER_BACKUP_DISK_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.ephemeral-storage
        - name: SETKEEPER_BACKUP_SNAPSHOT_CLASS
          value: extra
        envFrom:
        - secretRef:
            name: db-backup
        - secretRef:
            name: db-backup-password
        securityContext:
          runAsUser: 999
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
          readOnlyRootFilesystem: true
        # A restore test runs a second mongod. Only a very large write makes it reach the limit.
        resources:
          requests:
            cpu: 50m
            memory: 1Gi
          limits:
            memory: 2560Mi
        volumeMounts:
        - name: data
          mountPath: "/data/db"
          readOnly: true
        - name: keeper-key
          mountPath: "/etc/setkeeper/key"
          readOnly: true
        - name: tls
          mountPath: "/etc/setkeeper/tls"
          readOnly: true
        - name: backup-program
          mountPath: "/opt/setkeeper"
          readOnly: true
        - name: backup-work
          mountPath: "/work"
        - name: backup-ca
          mountPath: "/etc/setkeeper/backup-ca"
          readOnly: true
      volumes:
      - name: keeper-token
        projected:
          sources:
          - serviceAccountToken:
              path: token
              expirationSeconds: 3607
          - configMap:
              name: kube-root-ca.crt
              items:
              - key: ca.crt
                path: ca.crt
          - downwardAPI:
              items:
              - path: namespace
                fieldRef:
                  fieldPath: metadata.namespace
      - name: setkeeper-restart
        emptyDir:
          medium: Memory
          sizeLimit: "1Mi"
      - name: key
        emptyDir:
          medium: Memory
      # 292 is the mode 0444: mongod and the sidecar are different users.
      - name: keeper-key
        secret:
          secretName: db-auth
          defaultMode: 292
          items:
          - key: key
            path: key
      - name: tls
        secret:
          secretName: db-tls
          defaultMode: 292
      - name: backup-program
        emptyDir: {}
      - name: backup-work
        emptyDir: {}
      - name: backup-ca
        secret:
          secretName: extra
          items:
          - key: ca.crt
            path: ca.crt
      # Only the sidecar mounts the ServiceAccount's token.
      automountServiceAccountToken: false
  # The volumes outlive the StatefulSet. To change their size or class, run setkeeper resize first.
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: extra
      resources:
        requests:
          storage: "8Gi"
