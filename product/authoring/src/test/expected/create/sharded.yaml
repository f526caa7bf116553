--- # certificates.yaml
# The members' certificate.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: db-tls
  namespace: shop
spec:
  secretName: db-tls
  issuerRef:
    kind: ClusterIssuer
    name: vault
  commonName: db
  dnsNames:
  - "*.db-router.shop.svc.cluster.local"
  - "*.db-router.shop.svc"
  - "*.db-router.shop"
  - db-router.shop.svc.cluster.local
  - db-router.shop.svc
  - db-router.shop
  - db-router
  - db-primary.shop.svc.cluster.local
  - db-primary.shop.svc
  - db-primary.shop
  - db-primary
  - localhost
  - "*.db-config.shop.svc.cluster.local"
  - "*.db-shard-0.shop.svc.cluster.local"
  - "*.db-shard-1.shop.svc.cluster.local"
  - "*.db-shard-2.shop.svc.cluster.local"
  - "*.db-shard-3.shop.svc.cluster.local"
  - "*.db-shard-4.shop.svc.cluster.local"
  - "*.db-shard-5.shop.svc.cluster.local"
  - "*.db-shard-6.shop.svc.cluster.local"
  - "*.db-shard-7.shop.svc.cluster.local"
  - "*.db-shard-8.shop.svc.cluster.local"
  - "*.db-shard-9.shop.svc.cluster.local"
  - "*.db-shard-10.shop.svc.cluster.local"
  - "*.db-shard-11.shop.svc.cluster.local"
  - "*.db-shard-12.shop.svc.cluster.local"
  - "*.db-shard-13.shop.svc.cluster.local"
  - "*.db-shard-14.shop.svc.cluster.local"
  - "*.db-shard-15.shop.svc.cluster.local"
  - "*.db-shard-16.shop.svc.cluster.local"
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
          containers:
          - name: maintain
            image: setkeeper/keeper:1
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
--- # restore-test.yaml
# The restore test of all replica sets.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: db-restore-test
  namespace: shop
  labels:
    setkeeper.io/restore-test-of: db
spec:
  schedule: "*/5 * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 0
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        setkeeper.io/restore-test-of: db
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 86400
      ttlSecondsAfterFinished: 3600
      template:
        metadata:
          labels:
            setkeeper.io/restore-test-of: db
            sidecar.istio.io/inject: "false"
          annotations:
            linkerd.io/inject: disabled
            karpenter.sh/do-not-disrupt: "true"
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 0
          automountServiceAccountToken: false
          securityContext:
            fsGroupChangePolicy: OnRootMismatch
          serviceAccountName: db-config-setkeeper
          initContainers:
          - name: backup-program
            image: setkeeper/backup:1
            args:
            - install
            - "/program"
            resources:
              requests:
                cpu: "10m"
                memory: "64Mi"
              limits:
                memory: "256Mi"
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
          containers:
          - name: restore-test
            image: mongo:8.0
            command:
            - "/opt/setkeeper/java/bin/java"
            - "@/opt/setkeeper/backup"
            args:
            - restore-test
            terminationMessagePolicy: FallbackToLogsOnError
            workingDir: "/work"
            env:
            - name: SETKEEPER_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: SETKEEPER_BACKUP_OF
              value: "$(SETKEEPER_NAMESPACE)/db-config"
            - name: GLIBC_TUNABLES
              value: a
            - name: SETKEEPER_BACKUP_DISK_LIMIT
              valueFrom:
                resourceFieldRef:
                  resource: limits.ephemeral-storage
            securityContext:
              runAsNonRoot: true
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              seccompProfile:
                type: RuntimeDefault
              readOnlyRootFilesystem: true
            envFrom:
            - secretRef:
                name: db-backup
            - secretRef:
                name: db-backup-password
            resources:
              requests:
                cpu: "50m"
                memory: "1Gi"
              limits:
                memory: "8Gi"
            volumeMounts:
            - name: backup-program
              mountPath: "/opt/setkeeper"
              readOnly: true
            - name: backup-work
              mountPath: "/work"
          volumes:
          - name: backup-program
            emptyDir: {}
          - name: backup-work
            emptyDir: {}
--- # db-config.yaml
# Gives each pod its stable name.
apiVersion: v1
kind: Service
metadata:
  name: db-config
  namespace: shop
spec:
  clusterIP: None
  # A member must be reachable before its pod is ready.
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 27017
  selector:
    app.kubernetes.io/name: mongodb
    app.kubernetes.io/instance: db-config
---
# The identity of the pods.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: db-config-setkeeper
  namespace: shop
---
# The permissions that the sidecar needs, and no others.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-config-setkeeper
  namespace: shop
rules:
# Reads the desired state of the set.
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [db-config]
  verbs: [get, list, watch]
# Reads the pods.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
# Writes the role label and the newest decision on its own pod. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    db-config-0, db-config-1, db-config-2, db-config-3, db-config-4, db-config-5, db-config-6, db-config-7,
    db-config-8, db-config-9, db-config-10, db-config-11, db-config-12, db-config-13, db-config-14, db-config-15,
    db-config-16, db-config-17, db-config-18, db-config-19, db-config-20, db-config-21, db-config-22, db-config-23,
    db-config-24, db-config-25, db-config-26, db-config-27, db-config-28, db-config-29, db-config-30, db-config-31,
    db-config-32, db-config-33, db-config-34, db-config-35, db-config-36, db-config-37, db-config-38, db-config-39,
    db-config-40, db-config-41, db-config-42, db-config-43, db-config-44, db-config-45, db-config-46, db-config-47,
    db-config-48, db-config-49]
  verbs: [patch]
# Finds volumes that may hold a config. Until that is known, no set is initiated.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# Maintains the state ConfigMap.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [db-config-setkeeper]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
# Decides which sidecar initiates the set.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [db-config-setkeeper]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# Events, which kubectl describe shows.
- apiGroups: [""]
  resources: [events]
  verbs: [get, create, patch]
# Finds the shards and the routers of the cluster.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch]
---
# It grants the Role to the pods' ServiceAccount.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-config-setkeeper
  namespace: shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-config-setkeeper
subjects:
- kind: ServiceAccount
  name: db-config-setkeeper
  namespace: shop
---
# A drain must not stop a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: db-config
  namespace: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: db-config
      app.kubernetes.io/name: mongodb
---
# Only the pods of the sharded cluster can connect to these mongods.
# A client that bypasses the routers can lose its writes.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db-config
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db-config
      app.kubernetes.io/name: mongodb
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          setkeeper.io/cluster: db
    ports:
    - port: 27017
    # In Istio's ambient mode, every connection from the mesh arrives at this port.
    - port: 15008
  # In Istio's ambient mode, the kubelet's probes and hooks come from this address.
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
---
# The StatefulSet declares users or roles.
# The sidecar may read their Secrets, and no others.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-config-users
  namespace: shop
  labels:
    setkeeper.io/users-of: db-config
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
  name: db-config-users
  namespace: shop
  labels:
    setkeeper.io/users-of: db-config
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-config-users
subjects:
- kind: ServiceAccount
  name: db-config-setkeeper
  namespace: shop
---
# The sidecar writes the user's connection string into it.
apiVersion: v1
kind: Secret
metadata:
  name: db-app-connection
  namespace: shop
  labels:
    setkeeper.io/users-of: db-config
# The sidecar writes the data when the user exists.
type: servicebinding.io/mongodb
---
# The sidecars copy the issued certificate to the active TLS Secret.
# A new CA is trusted before it is used.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-config-tls-active
  namespace: shop
  labels:
    tls.setkeeper.io/active-for: db-config
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-tls]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-tls-active]
  verbs: [get, list, watch, patch]
---
# The sidecars copy the issued certificate to the active TLS Secret.
# A new CA is trusted before it is used.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-config-tls-active
  namespace: shop
  labels:
    tls.setkeeper.io/active-for: db-config
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-config-tls-active
subjects:
- kind: ServiceAccount
  name: db-config-setkeeper
  namespace: shop
---
# The sidecars copy the issued certificate to the active TLS Secret.
# A new CA is trusted before it is used.
apiVersion: v1
kind: Secret
metadata:
  name: db-tls-active
  namespace: shop
  labels:
    tls.setkeeper.io/active-for: db-config
  annotations:
    reloader.stakater.com/ignore: "true"
type: Opaque
---
# What the maintenance CronJob may do with this set.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-config-maintain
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
  resourceNames: [db-config, db-router]
  verbs: [patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [db-config-setkeeper]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [db-config-setkeeper]
  verbs: [get]
# Authenticates to the members, and renews their certificate.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-auth, db-ca, db-tls, db-tls-active]
  verbs: [get]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-tls]
  verbs: [patch]
# Diagnoses and restarts the pods. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods/portforward]
  resourceNames: [
    db-config-0, db-config-1, db-config-2, db-config-3, db-config-4, db-config-5, db-config-6, db-config-7,
    db-config-8, db-config-9, db-config-10, db-config-11, db-config-12, db-config-13, db-config-14, db-config-15,
    db-config-16, db-config-17, db-config-18, db-config-19, db-config-20, db-config-21, db-config-22, db-config-23,
    db-config-24, db-config-25, db-config-26, db-config-27, db-config-28, db-config-29, db-config-30, db-config-31,
    db-config-32, db-config-33, db-config-34, db-config-35, db-config-36, db-config-37, db-config-38, db-config-39,
    db-config-40, db-config-41, db-config-42, db-config-43, db-config-44, db-config-45, db-config-46, db-config-47,
    db-config-48, db-config-49, db-router-0, db-router-1, db-router-2, db-router-3, db-router-4, db-router-5,
    db-router-6, db-router-7, db-router-8, db-router-9, db-router-10, db-router-11, db-router-12, db-router-13,
    db-router-14, db-router-15, db-router-16, db-router-17, db-router-18, db-router-19, db-router-20, db-router-21,
    db-router-22, db-router-23, db-router-24, db-router-25, db-router-26, db-router-27, db-router-28, db-router-29,
    db-router-30, db-router-31, db-router-32, db-router-33, db-router-34, db-router-35, db-router-36, db-router-37,
    db-router-38, db-router-39, db-router-40, db-router-41, db-router-42, db-router-43, db-router-44, db-router-45,
    db-router-46, db-router-47, db-router-48, db-router-49]
  verbs: [get, create]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: [
    db-config-0, db-config-1, db-config-2, db-config-3, db-config-4, db-config-5, db-config-6, db-config-7,
    db-config-8, db-config-9, db-config-10, db-config-11, db-config-12, db-config-13, db-config-14, db-config-15,
    db-config-16, db-config-17, db-config-18, db-config-19, db-config-20, db-config-21, db-config-22, db-config-23,
    db-config-24, db-config-25, db-config-26, db-config-27, db-config-28, db-config-29, db-config-30, db-config-31,
    db-config-32, db-config-33, db-config-34, db-config-35, db-config-36, db-config-37, db-config-38, db-config-39,
    db-config-40, db-config-41, db-config-42, db-config-43, db-config-44, db-config-45, db-config-46, db-config-47,
    db-config-48, db-config-49, db-router-0, db-router-1, db-router-2, db-router-3, db-router-4, db-router-5,
    db-router-6, db-router-7, db-router-8, db-router-9, db-router-10, db-router-11, db-router-12, db-router-13,
    db-router-14, db-router-15, db-router-16, db-router-17, db-router-18, db-router-19, db-router-20, db-router-21,
    db-router-22, db-router-23, db-router-24, db-router-25, db-router-26, db-router-27, db-router-28, db-router-29,
    db-router-30, db-router-31, db-router-32, db-router-33, db-router-34, db-router-35, db-router-36, db-router-37,
    db-router-38, db-router-39, db-router-40, db-router-41, db-router-42, db-router-43, db-router-44, db-router-45,
    db-router-46, db-router-47, db-router-48, db-router-49]
  verbs: [get]
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    db-config-0, db-config-1, db-config-2, db-config-3, db-config-4, db-config-5, db-config-6, db-config-7,
    db-config-8, db-config-9, db-config-10, db-config-11, db-config-12, db-config-13, db-config-14, db-config-15,
    db-config-16, db-config-17, db-config-18, db-config-19, db-config-20, db-config-21, db-config-22, db-config-23,
    db-config-24, db-config-25, db-config-26, db-config-27, db-config-28, db-config-29, db-config-30, db-config-31,
    db-config-32, db-config-33, db-config-34, db-config-35, db-config-36, db-config-37, db-config-38, db-config-39,
    db-config-40, db-config-41, db-config-42, db-config-43, db-config-44, db-config-45, db-config-46, db-config-47,
    db-config-48, db-config-49, db-router-0, db-router-1, db-router-2, db-router-3, db-router-4, db-router-5,
    db-router-6, db-router-7, db-router-8, db-router-9, db-router-10, db-router-11, db-router-12, db-router-13,
    db-router-14, db-router-15, db-router-16, db-router-17, db-router-18, db-router-19, db-router-20, db-router-21,
    db-router-22, db-router-23, db-router-24, db-router-25, db-router-26, db-router-27, db-router-28, db-router-29,
    db-router-30, db-router-31, db-router-32, db-router-33, db-router-34, db-router-35, db-router-36, db-router-37,
    db-router-38, db-router-39, db-router-40, db-router-41, db-router-42, db-router-43, db-router-44, db-router-45,
    db-router-46, db-router-47, db-router-48, db-router-49]
  verbs: [delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  resourceNames: [
    data-db-config-0, data-db-config-1, data-db-config-2, data-db-config-3, data-db-config-4, data-db-config-5,
    data-db-config-6, data-db-config-7, data-db-config-8, data-db-config-9, data-db-config-10, data-db-config-11,
    data-db-config-12, data-db-config-13, data-db-config-14, data-db-config-15, data-db-config-16, data-db-config-17,
    data-db-config-18, data-db-config-19, data-db-config-20, data-db-config-21, data-db-config-22, data-db-config-23,
    data-db-config-24, data-db-config-25, data-db-config-26, data-db-config-27, data-db-config-28, data-db-config-29,
    data-db-config-30, data-db-config-31, data-db-config-32, data-db-config-33, data-db-config-34, data-db-config-35,
    data-db-config-36, data-db-config-37, data-db-config-38, data-db-config-39, data-db-config-40, data-db-config-41,
    data-db-config-42, data-db-config-43, data-db-config-44, data-db-config-45, data-db-config-46, data-db-config-47,
    data-db-config-48, data-db-config-49]
  verbs: [patch, delete]
# Before a rebuild, a dry run checks that a new PVC would be accepted.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [create]
---
# It grants the Role to the CronJob's ServiceAccount.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-config-maintain
  namespace: shop
  labels:
    setkeeper.io/maintenance-of: db
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-config-maintain
subjects:
- kind: ServiceAccount
  name: db-maintain
  namespace: shop
---
# The config servers. The sidecar of their primary also adds and removes the shards.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-config
  namespace: shop
  labels:
    setkeeper.io/cluster: db
  annotations:
    # setkeeper up disables backups, so that a sandbox never writes to their repository.
    sandbox.setkeeper.io/backups: "false"
    backup.setkeeper.io/restore-test-volume: none
    maintain.setkeeper.io/schedule: "*/10 * * * *"
    maintain.setkeeper.io/max-storage: "1Ti"
    maintain.setkeeper.io/rebuild: "true"
    # The Secrets that declare the cluster's users. After you add one, run setkeeper modernize --in-place.
    setkeeper.io/users: db-app
spec:
  serviceName: db-config
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: mongodb
      app.kubernetes.io/instance: db-config
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mongodb
        app.kubernetes.io/instance: db-config
        setkeeper.io/cluster: db
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "backup-program,backup-work"
    spec:
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
      initContainers:
      - name: key
        image: mongo:8.0
        command:
        - install
        - "-m"
        - "0400"
        - "/etc/secret/key"
        - "/etc/mongod/key/key"
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        resources:
          requests:
            cpu: "50m"
            memory: "160Mi"
          limits:
            memory: "256Mi"
        volumeMounts:
        - name: keeper-key
          mountPath: "/etc/secret"
          readOnly: true
        - name: key
          mountPath: "/etc/mongod/key"
      - name: backup-program
        image: setkeeper/backup:1
        args:
        - install
        - "/program"
        resources:
          requests:
            cpu: "10m"
            memory: "64Mi"
          limits:
            memory: "256Mi"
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
              name: db-config-setkeeper
              key: state
              optional: true
        - name: SETKEEPER_SEED_SERVICE
          value: db-config
        - name: KUBERNETES_CLUSTER_DOMAIN
          value: cluster.local
        - name: SETKEEPER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SETKEEPER_BACKUP_OF
          value: "$(SETKEEPER_NAMESPACE)/db-config"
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
        - name: GLIBC_TUNABLES
          value: a
        - name: SETKEEPER_BACKUP_RESTORE_TEST
          value: "false"
        - name: SETKEEPER_BACKUP_RESTORE_TEST_JOB
          value: "true"
        - name: SETKEEPER_BACKUP_DISK_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.ephemeral-storage
        envFrom:
        - secretRef:
            name: db-backup
            optional: true
        - secretRef:
            name: db-backup-password
            optional: true
        securityContext:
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
            cpu: "50m"
            memory: "4Gi"
            ephemeral-storage: "2Gi"
          limits:
            memory: "4Gi"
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
      # The time for a primary to step down, and for mongod to shut down.
      terminationGracePeriodSeconds: 60
      # Spreads the members over nodes and zones.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: mongodb
                  app.kubernetes.io/instance: db-config
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: mongodb
            app.kubernetes.io/instance: db-config
      serviceAccountName: db-config-setkeeper
      containers:
      - name: mongo
        image: mongo:8.0
        command:
        - mongod
        - "--replSet"
        - db-config
        - "--configsvr"
        # The role changes the default port, and for config servers also the data directory.
        - "--port"
        - "27017"
        - "--dbpath"
        - "/data/db"
        - "--setParameter=enableLocalhostAuthBypass=false"
        - "--keyFile"
        - "/etc/mongod/key/key"
        - "--tlsMode"
        - requireTLS
        - "--tlsCertificateKeyFile"
        - "/etc/mongod/tls/tls-combined.pem"
        - "--tlsCAFile"
        - "/etc/mongod/tls/ca.crt"
        - "--tlsAllowConnectionsWithoutCertificates"
        - "--bind_ip_all"
        # These two parameters let a secondary detect sooner that the primary's node has failed.
        - "--setParameter=oplogNetworkTimeoutBufferSeconds=1"
        - "--setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0"
        ports:
        - name: mongodb
          containerPort: 27017
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        env:
        - name: GLIBC_TUNABLES
          value: a
        - name: TZ
          value: UTC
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
              path: prestop
              port: 8427
        # If mongod fails, the sidecar reads the reason from the pod's status.
        terminationMessagePolicy: FallbackToLogsOnError
        resources:
          requests:
            cpu: "1"
            memory: "4Gi"
          limits:
            memory: "4Gi"
        volumeMounts:
        - name: data
          mountPath: "/data/db"
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
          readOnly: true
        - name: key
          mountPath: "/etc/mongod/key"
          readOnly: true
        - name: tls
          mountPath: "/etc/mongod/tls"
          readOnly: true
      - name: setkeeper
        image: setkeeper/keeper:1
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: "app.kubernetes.io/name=mongodb,app.kubernetes.io/instance=db-config"
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: db-config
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
          value: "/etc/setkeeper/key/key"
        - name: MONGO_SSL_ENABLED
          value: "true"
        - name: MONGO_TLS_CA
          value: "/etc/setkeeper/tls/ca.crt"
        - name: MONGO_TLS_CERT
          value: "/etc/setkeeper/tls/tls-combined.pem"
        - name: CONFIG_SVR
          value: "true"
        resources:
          requests:
            cpu: "50m"
            memory: "160Mi"
          limits:
            memory: "256Mi"
        volumeMounts:
        - name: keeper-token
          mountPath: "/var/run/secrets/kubernetes.io/serviceaccount"
          readOnly: true
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
        - name: keeper-key
          mountPath: "/etc/setkeeper/key"
          readOnly: true
        - name: tls
          mountPath: "/etc/setkeeper/tls"
          readOnly: true
        ports:
        - name: setkeeper
          containerPort: 8427
        readinessProbe:
          httpGet:
            path: "/readyz"
            port: 8427
          periodSeconds: 1
          timeoutSeconds: 5
        livenessProbe:
          httpGet:
            path: "/healthz"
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
          value: "$(SETKEEPER_NAMESPACE)/db-config"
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
        - name: GLIBC_TUNABLES
          value: a
        - name: SETKEEPER_BACKUP_RESTORE_TEST
          value: "false"
        - name: SETKEEPER_BACKUP_RESTORE_TEST_JOB
          value: "true"
        - name: SETKEEPER_BACKUP_DISK_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.ephemeral-storage
        envFrom:
        - secretRef:
            name: db-backup
        - secretRef:
            name: db-backup-password
        securityContext:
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
            cpu: "50m"
            memory: "416Mi"
            ephemeral-storage: "2Gi"
          limits:
            memory: "2560Mi"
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
      - name: keeper-key
        secret:
          secretName: db-auth
          defaultMode: 292
          items:
          - key: key
            path: key
      - name: tls
        projected:
          sources:
          - secret:
              name: db-tls
          - secret:
              name: db-tls-active
              optional: true
          defaultMode: 292
      - name: backup-program
        emptyDir: {}
      - name: backup-work
        emptyDir: {}
      # Only the sidecar mounts the ServiceAccount's token.
      automountServiceAccountToken: false
  # The volumes outlive the StatefulSet. To change their size or class, run setkeeper resize first.
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "8Gi"
--- # db-router.yaml
# Gives each pod its stable name.
apiVersion: v1
kind: Service
metadata:
  name: db-router
  namespace: shop
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 27017
  selector:
    app.kubernetes.io/name: mongodb
    app.kubernetes.io/instance: db-router
---
# A drain must not stop all routers.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: db-router
  namespace: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: db-router
      app.kubernetes.io/name: mongodb
---
# Only pods in the same namespace, and in namespaces with the label setkeeper.io/client: "true", can connect to the routers.
# Label the namespaces of your clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db-router
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db-router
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
# The routers. Clients connect to these pods, and name each of them.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-router
  namespace: shop
  labels:
    setkeeper.io/cluster: db
spec:
  serviceName: db-router
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: mongodb
      app.kubernetes.io/instance: db-router
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mongodb
        app.kubernetes.io/instance: db-router
        setkeeper.io/cluster: db
    spec:
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
      initContainers:
      - name: key
        image: mongo:8.0
        command:
        - install
        - "-m"
        - "0400"
        - "/etc/secret/key"
        - "/etc/mongod/key/key"
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        resources:
          requests:
            cpu: "50m"
            memory: "160Mi"
          limits:
            memory: "256Mi"
        volumeMounts:
        - name: keeper-key
          mountPath: "/etc/secret"
          readOnly: true
        - name: key
          mountPath: "/etc/mongod/key"
      # After SIGTERM, mongos gives its clients 15 seconds to move to another router.
      terminationGracePeriodSeconds: 30
      # Spreads the routers over nodes and zones.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: mongodb
                  app.kubernetes.io/instance: db-router
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: mongodb
            app.kubernetes.io/instance: db-router
      containers:
      - name: mongos
        image: mongo:8.0
        command:
        - mongos
        - "--configdb"
        - "db-config/db-config-0.db-config.shop.svc.cluster.local:27017,db-config-1.db-config.shop.svc.cluster.local:27017,db-config-2.db-config.shop.svc.cluster.local:27017"
        - "--port"
        - "27017"
        - "--bind_ip_all"
        - "--setParameter=enableLocalhostAuthBypass=false"
        - "--keyFile"
        - "/etc/mongod/key/key"
        - "--tlsMode"
        - requireTLS
        - "--tlsCertificateKeyFile"
        - "/etc/mongod/tls/tls-combined.pem"
        - "--tlsCAFile"
        - "/etc/mongod/tls/ca.crt"
        - "--tlsAllowConnectionsWithoutCertificates"
        ports:
        - name: mongodb
          containerPort: 27017
        # mongos opens its port only when it has reached the config servers, so it has no liveness probe.
        readinessProbe:
          tcpSocket:
            port: 27017
          periodSeconds: 2
          timeoutSeconds: 5
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        terminationMessagePolicy: FallbackToLogsOnError
        resources:
          requests:
            cpu: "1"
            memory: "4Gi"
          limits:
            memory: "4Gi"
        env:
        - name: GLIBC_TUNABLES
          value: a
        - name: KUBERNETES_CLUSTER_DOMAIN
          value: cluster.local
        volumeMounts:
        - name: key
          mountPath: "/etc/mongod/key"
          readOnly: true
        - name: tls
          mountPath: "/etc/mongod/tls"
          readOnly: true
      volumes:
      - name: key
        emptyDir:
          medium: Memory
      - name: tls
        projected:
          sources:
          - secret:
              name: db-tls
          - secret:
              name: db-tls-active
              optional: true
          defaultMode: 292
      - name: keeper-key
        secret:
          secretName: db-auth
          defaultMode: 292
          items:
          - key: key
            path: key
      automountServiceAccountToken: false
  podManagementPolicy: Parallel
--- # db-shard-0.yaml
# Gives each pod its stable name.
apiVersion: v1
kind: Service
metadata:
  name: db-shard-0
  namespace: shop
spec:
  clusterIP: None
  # A member must be reachable before its pod is ready.
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 27017
  selector:
    app.kubernetes.io/name: mongodb
    app.kubernetes.io/instance: db-shard-0
---
# The identity of the pods.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: db-shard-0-setkeeper
  namespace: shop
---
# The permissions that the sidecar needs, and no others.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-shard-0-setkeeper
  namespace: shop
rules:
# Reads the desired state of the set.
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [db-shard-0]
  verbs: [get, list, watch]
# Reads the pods.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
# Writes the role label and the newest decision on its own pod. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    db-shard-0-0, db-shard-0-1, db-shard-0-2, db-shard-0-3, db-shard-0-4, db-shard-0-5, db-shard-0-6, db-shard-0-7,
    db-shard-0-8, db-shard-0-9, db-shard-0-10, db-shard-0-11, db-shard-0-12, db-shard-0-13, db-shard-0-14, db-shard-0-15,
    db-shard-0-16, db-shard-0-17, db-shard-0-18, db-shard-0-19, db-shard-0-20, db-shard-0-21, db-shard-0-22, db-shard-0-23,
    db-shard-0-24, db-shard-0-25, db-shard-0-26, db-shard-0-27, db-shard-0-28, db-shard-0-29, db-shard-0-30, db-shard-0-31,
    db-shard-0-32, db-shard-0-33, db-shard-0-34, db-shard-0-35, db-shard-0-36, db-shard-0-37, db-shard-0-38, db-shard-0-39,
    db-shard-0-40, db-shard-0-41, db-shard-0-42, db-shard-0-43, db-shard-0-44, db-shard-0-45, db-shard-0-46, db-shard-0-47,
    db-shard-0-48, db-shard-0-49]
  verbs: [patch]
# Finds volumes that may hold a config. Until that is known, no set is initiated.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# Maintains the state ConfigMap.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [db-shard-0-setkeeper]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
# Decides which sidecar initiates the set.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [db-shard-0-setkeeper]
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
  name: db-shard-0-setkeeper
  namespace: shop
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-shard-0-setkeeper
subjects:
- kind: ServiceAccount
  name: db-shard-0-setkeeper
  namespace: shop
---
# A drain must not stop a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: db-shard-0
  namespace: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: db-shard-0
      app.kubernetes.io/name: mongodb
---
# Only the pods of the sharded cluster can connect to these mongods.
# A client that bypasses the routers can lose its writes.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: db-shard-0
  namespace: shop
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: db-shard-0
      app.kubernetes.io/name: mongodb
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          setkeeper.io/cluster: db
    ports:
    - port: 27017
    # In Istio's ambient mode, every connection from the mesh arrives at this port.
    - port: 15008
  # In Istio's ambient mode, the kubelet's probes and hooks come from this address.
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
---
# What the maintenance CronJob may do with this set.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: db-shard-0-maintain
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
  resourceNames: [db-shard-0]
  verbs: [patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [db-shard-0-setkeeper]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [db-shard-0-setkeeper]
  verbs: [get]
# Authenticates to the members, and renews their certificate.
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-auth, db-ca, db-tls, db-tls-active]
  verbs: [get]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [db-tls]
  verbs: [patch]
# Diagnoses and restarts the pods. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods/portforward]
  resourceNames: [
    db-shard-0-0, db-shard-0-1, db-shard-0-2, db-shard-0-3, db-shard-0-4, db-shard-0-5, db-shard-0-6, db-shard-0-7,
    db-shard-0-8, db-shard-0-9, db-shard-0-10, db-shard-0-11, db-shard-0-12, db-shard-0-13, db-shard-0-14, db-shard-0-15,
    db-shard-0-16, db-shard-0-17, db-shard-0-18, db-shard-0-19, db-shard-0-20, db-shard-0-21, db-shard-0-22, db-shard-0-23,
    db-shard-0-24, db-shard-0-25, db-shard-0-26, db-shard-0-27, db-shard-0-28, db-shard-0-29, db-shard-0-30, db-shard-0-31,
    db-shard-0-32, db-shard-0-33, db-shard-0-34, db-shard-0-35, db-shard-0-36, db-shard-0-37, db-shard-0-38, db-shard-0-39,
    db-shard-0-40, db-shard-0-41, db-shard-0-42, db-shard-0-43, db-shard-0-44, db-shard-0-45, db-shard-0-46, db-shard-0-47,
    db-shard-0-48, db-shard-0-49]
  verbs: [get, create]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: [
    db-shard-0-0, db-shard-0-1, db-shard-0-2, db-shard-0-3, db-shard-0-4, db-shard-0-5, db-shard-0-6, db-shard-0-7,
    db-shard-0-8, db-shard-0-9, db-shard-0-10, db-shard-0-11, db-shard-0-12, db-shard-0-13, db-shard-0-14, db-shard-0-15,
    db-shard-0-16, db-shard-0-17, db-shard-0-18, db-shard-0-19, db-shard-0-20, db-shard-0-21, db-shard-0-22, db-shard-0-23,
    db-shard-0-24, db-shard-0-25, db-shard-0-26, db-shard-0-27, db-shard-0-28, db-shard-0-29, db-shard-0-30, db-shard-0-31,
    db-shard-0-32, db-shard-0-33, db-shard-0-34, db-shard-0-35, db-shard-0-36, db-shard-0-37, db-shard-0-38, db-shard-0-39,
    db-shard-0-40, db-shard-0-41, db-shard-0-42, db-shard-0-43, db-shard-0-44, db-shard-0-45, db-shard-0-46, db-shard-0-47,
    db-shard-0-48, db-shard-0-49]
  verbs: [get]
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    db-shard-0-0, db-shard-0-1, db-shard-0-2, db-shard-0-3, db-shard-0-4, db-shard-0-5, db-shard-0-6, db-shard-0-7,
    db-shard-0-8, db-shard-0-9, db-shard-0-10, db-shard-0-11, db-shard-0-12, db-shard-0-13, db-shard-0-14, db-shard-0-15,
    db-shard-0-16, db-shard-0-17, db-shard-0-18, db-shard-0-19, db-shard-0-20, db-shard-0-21, db-shard-0-22, db-shard-0-23,
    db-shard-0-24, db-shard-0-25, db-shard-0-26, db-shard-0-27, db-shard-0-28, db-shard-0-29, db-shard-0-30, db-shard-0-31,
    db-shard-0-32, db-shard-0-33, db-shard-0-34, db-shard-0-35, db-shard-0-36, db-shard-0-37, db-shard-0-38, db-shard-0-39,
    db-shard-0-40, db-shard-0-41, db-shard-0-42, db-shard-0-43, db-shard-0-44, db-shard-0-45, db-shard-0-46, db-shard-0-47,
    db-shard-0-48, db-shard-0-49]
  verbs: [delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  resourceNames: [
    data-db-shard-0-0, data-db-shard-0-1, data-db-shard-0-2, data-db-shard-0-3, data-db-shard-0-4, data-db-shard-0-5,
    data-db-shard-0-6, data-db-shard-0-7, data-db-shard-0-8, data-db-shard-0-9, data-db-shard-0-10, data-db-shard-0-11,
    data-db-shard-0-12, data-db-shard-0-13, data-db-shard-0-14, data-db-shard-0-15, data-db-shard-0-16, data-db-shard-0-17,
    data-db-shard-0-18, data-db-shard-0-19, data-db-shard-0-20, data-db-shard-0-21, data-db-shard-0-22, data-db-shard-0-23,
    data-db-shard-0-24, data-db-shard-0-25, data-db-shard-0-26, data-db-shard-0-27, data-db-shard-0-28, data-db-shard-0-29,
    data-db-shard-0-30, data-db-shard-0-31, data-db-shard-0-32, data-db-shard-0-33, data-db-shard-0-34, data-db-shard-0-35,
    data-db-shard-0-36, data-db-shard-0-37, data-db-shard-0-38, data-db-shard-0-39, data-db-shard-0-40, data-db-shard-0-41,
    data-db-shard-0-42, data-db-shard-0-43, data-db-shard-0-44, data-db-shard-0-45, data-db-shard-0-46, data-db-shard-0-47,
    data-db-shard-0-48, data-db-shard-0-49]
  verbs: [patch, delete]
# Before a rebuild, a dry run checks that a new PVC would be accepted.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [create]
---
# It grants the Role to the CronJob's ServiceAccount.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: db-shard-0-maintain
  namespace: shop
  labels:
    setkeeper.io/maintenance-of: db
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: db-shard-0-maintain
subjects:
- kind: ServiceAccount
  name: db-maintain
  namespace: shop
---
# A shard. Before you delete it, move its data away: setkeeper drain shard.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db-shard-0
  namespace: shop
  labels:
    setkeeper.io/cluster: db
  annotations:
    # setkeeper up disables backups, so that a sandbox never writes to their repository.
    sandbox.setkeeper.io/backups: "false"
    backup.setkeeper.io/restore-test-volume: none
    maintain.setkeeper.io/schedule: "*/10 * * * *"
    maintain.setkeeper.io/max-storage: "1Ti"
    maintain.setkeeper.io/rebuild: "true"
spec:
  serviceName: db-shard-0
  replicas: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: mongodb
      app.kubernetes.io/instance: db-shard-0
  template:
    metadata:
      labels:
        app.kubernetes.io/name: mongodb
        app.kubernetes.io/instance: db-shard-0
        setkeeper.io/cluster: db
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "backup-program,backup-work"
    spec:
      securityContext:
        fsGroupChangePolicy: OnRootMismatch
      initContainers:
      - name: key
        image: mongo:8.0
        command:
        - install
        - "-m"
        - "0400"
        - "/etc/secret/key"
        - "/etc/mongod/key/key"
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        resources:
          requests:
            cpu: "50m"
            memory: "160Mi"
          limits:
            memory: "256Mi"
        volumeMounts:
        - name: keeper-key
          mountPath: "/etc/secret"
          readOnly: true
        - name: key
          mountPath: "/etc/mongod/key"
      - name: backup-program
        image: setkeeper/backup:1
        args:
        - install
        - "/program"
        resources:
          requests:
            cpu: "10m"
            memory: "64Mi"
          limits:
            memory: "256Mi"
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
              name: db-shard-0-setkeeper
              key: state
              optional: true
        - name: SETKEEPER_SEED_SERVICE
          value: db-shard-0
        - name: KUBERNETES_CLUSTER_DOMAIN
          value: cluster.local
        - name: SETKEEPER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SETKEEPER_BACKUP_OF
          value: "$(SETKEEPER_NAMESPACE)/db-shard-0"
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
        - name: GLIBC_TUNABLES
          value: a
        - name: SETKEEPER_BACKUP_RESTORE_TEST
          value: "false"
        - name: SETKEEPER_BACKUP_RESTORE_TEST_JOB
          value: "true"
        - name: SETKEEPER_BACKUP_DISK_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.ephemeral-storage
        envFrom:
        - secretRef:
            name: db-backup
            optional: true
        - secretRef:
            name: db-backup-password
            optional: true
        securityContext:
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
            cpu: "50m"
            memory: "8Gi"
            ephemeral-storage: "2Gi"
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
      # The time for a primary to step down, and for mongod to shut down.
      terminationGracePeriodSeconds: 60
      # Spreads the members over nodes and zones.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: mongodb
                  app.kubernetes.io/instance: db-shard-0
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: mongodb
            app.kubernetes.io/instance: db-shard-0
      serviceAccountName: db-shard-0-setkeeper
      containers:
      - name: mongo
        image: mongo:8.0
        command:
        - mongod
        - "--replSet"
        - db-shard-0
        - "--shardsvr"
        # The role changes the default port, and for config servers also the data directory.
        - "--port"
        - "27017"
        - "--dbpath"
        - "/data/db"
        - "--setParameter=enableLocalhostAuthBypass=false"
        - "--keyFile"
        - "/etc/mongod/key/key"
        - "--tlsMode"
        - requireTLS
        - "--tlsCertificateKeyFile"
        - "/etc/mongod/tls/tls-combined.pem"
        - "--tlsCAFile"
        - "/etc/mongod/tls/ca.crt"
        - "--tlsAllowConnectionsWithoutCertificates"
        - "--bind_ip_all"
        # These two parameters let a secondary detect sooner that the primary's node has failed.
        - "--setParameter=oplogNetworkTimeoutBufferSeconds=1"
        - "--setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0"
        ports:
        - name: mongodb
          containerPort: 27017
        securityContext:
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        env:
        - name: GLIBC_TUNABLES
          value: a
        - name: TZ
          value: UTC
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
              path: prestop
              port: 8427
        # If mongod fails, the sidecar reads the reason from the pod's status.
        terminationMessagePolicy: FallbackToLogsOnError
        resources:
          requests:
            cpu: "2"
            memory: "8Gi"
          limits:
            memory: "8Gi"
        volumeMounts:
        - name: data
          mountPath: "/data/db"
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
          readOnly: true
        - name: key
          mountPath: "/etc/mongod/key"
          readOnly: true
        - name: tls
          mountPath: "/etc/mongod/tls"
          readOnly: true
      - name: setkeeper
        image: setkeeper/keeper:1
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: "app.kubernetes.io/name=mongodb,app.kubernetes.io/instance=db-shard-0"
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: db-shard-0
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
          value: "/etc/setkeeper/key/key"
        - name: MONGO_SSL_ENABLED
          value: "true"
        - name: MONGO_TLS_CA
          value: "/etc/setkeeper/tls/ca.crt"
        - name: MONGO_TLS_CERT
          value: "/etc/setkeeper/tls/tls-combined.pem"
        resources:
          requests:
            cpu: "50m"
            memory: "160Mi"
          limits:
            memory: "256Mi"
        volumeMounts:
        - name: keeper-token
          mountPath: "/var/run/secrets/kubernetes.io/serviceaccount"
          readOnly: true
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
        - name: keeper-key
          mountPath: "/etc/setkeeper/key"
          readOnly: true
        - name: tls
          mountPath: "/etc/setkeeper/tls"
          readOnly: true
        ports:
        - name: setkeeper
          containerPort: 8427
        readinessProbe:
          httpGet:
            path: "/readyz"
            port: 8427
          periodSeconds: 1
          timeoutSeconds: 5
        livenessProbe:
          httpGet:
            path: "/healthz"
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
          value: "$(SETKEEPER_NAMESPACE)/db-shard-0"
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
        - name: GLIBC_TUNABLES
          value: a
        - name: SETKEEPER_BACKUP_RESTORE_TEST
          value: "false"
        - name: SETKEEPER_BACKUP_RESTORE_TEST_JOB
          value: "true"
        - name: SETKEEPER_BACKUP_DISK_LIMIT
          valueFrom:
            resourceFieldRef:
              resource: limits.ephemeral-storage
        envFrom:
        - secretRef:
            name: db-backup
        - secretRef:
            name: db-backup-password
        securityContext:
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
            cpu: "50m"
            memory: "416Mi"
            ephemeral-storage: "2Gi"
          limits:
            memory: "2560Mi"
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
      - name: keeper-key
        secret:
          secretName: db-auth
          defaultMode: 292
          items:
          - key: key
            path: key
      - name: tls
        projected:
          sources:
          - secret:
              name: db-tls
          - secret:
              name: db-tls-active
              optional: true
          defaultMode: 292
      - name: backup-program
        emptyDir: {}
      - name: backup-work
        emptyDir: {}
      # Only the sidecar mounts the ServiceAccount's token.
      automountServiceAccountToken: false
  # The volumes outlive the StatefulSet. To change their size or class, run setkeeper resize first.
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: "8Gi"
