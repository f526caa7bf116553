---
apiVersion: v1
kind: Service
metadata:
  name: mongo
  labels:
    name: mongo
spec:
  ports:
  - port: 27017
    targetPort: 27017
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    role: mongo
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mongo-setkeeper
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mongo-setkeeper
rules:
# Reads the desired state of the set.
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [mongo]
  verbs: [get, list, watch]
# Reads the pods.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
# Writes the role label and the newest decision on its own pod. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    mongo-0, mongo-1, mongo-2, mongo-3, mongo-4, mongo-5, mongo-6, mongo-7, mongo-8, mongo-9, mongo-10, mongo-11,
    mongo-12, mongo-13, mongo-14, mongo-15, mongo-16, mongo-17, mongo-18, mongo-19, mongo-20, mongo-21, mongo-22, mongo-23,
    mongo-24, mongo-25, mongo-26, mongo-27, mongo-28, mongo-29, mongo-30, mongo-31, mongo-32, mongo-33, mongo-34, mongo-35,
    mongo-36, mongo-37, mongo-38, mongo-39, mongo-40, mongo-41, mongo-42, mongo-43, mongo-44, mongo-45, mongo-46, mongo-47,
    mongo-48, mongo-49]
  verbs: [patch]
# Finds volumes that may hold a config. Until that is known, no set is initiated.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# Maintains the state ConfigMap.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [mongo-setkeeper]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
# Decides which sidecar initiates the set.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [mongo-setkeeper]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# Events, which kubectl describe shows.
- apiGroups: [""]
  resources: [events]
  verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mongo-setkeeper
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mongo-setkeeper
subjects:
- kind: ServiceAccount
  name: mongo-setkeeper
  namespace: default
---
apiVersion: v1
kind: Service
metadata:
  name: mongo-primary
spec:
  ports:
  - name: mongodb
    port: 27017
  selector:
    setkeeper.io/role: primary
    environment: test
    role: mongo
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mongo
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      environment: test
      role: mongo
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongo
spec:
  podSelector:
    matchLabels:
      environment: test
      role: mongo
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
apiVersion: v1
kind: Secret
metadata:
  name: mongo-backup
# Add the credentials of the storage, such as AWS_ACCESS_KEY_ID. Don't commit them.
stringData:
  RESTIC_REPOSITORY: s3:https://s3.example.org/shop
---
apiVersion: v1
kind: Secret
metadata:
  name: mongo-backup-password
# Nobody can read the backups without this password: keep a copy of it outside the cluster. Don't commit it. Kubernetes
# refuses to change it.
immutable: true
stringData:
  RESTIC_PASSWORD: a-new-password
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: mongo-restore-test
  labels:
    setkeeper.io/restore-test-of: mongo
spec:
  # A run ends within seconds unless there is a new base backup.
  schedule: "*/5 * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 0
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        setkeeper.io/restore-test-of: mongo
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 86400
      ttlSecondsAfterFinished: 3600
      template:
        metadata:
          labels:
            setkeeper.io/restore-test-of: mongo
            sidecar.istio.io/inject: "false"
          annotations:
            linkerd.io/inject: disabled
            karpenter.sh/do-not-disrupt: "true"
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 0
          automountServiceAccountToken: false
          serviceAccountName: mongo-setkeeper
          containers:
          - name: restore-test
            image: mongo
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
              value: "$(SETKEEPER_NAMESPACE)/mongo"
            envFrom:
            - secretRef:
                name: mongo-backup
            - secretRef:
                name: mongo-backup-password
            resources:
              requests:
                cpu: "50m"
                memory: "1Gi"
              limits:
                memory: "2560Mi"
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
            persistentVolumeClaim:
              claimName: mongo-restore-test
          initContainers:
          - name: backup-program
            image: setkeeper/backup:1.0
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
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: mongo-restore-test
  labels:
    setkeeper.io/restore-test-of: mongo
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: fast
  resources:
    requests:
      storage: "150Gi"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
  annotations:
    backup.setkeeper.io/restore-test-volume: "150Gi"
spec:
  serviceName: "mongo"
  replicas: 3
  selector:
    matchLabels:
      environment: test
      role: mongo
  template:
    metadata:
      labels:
        role: mongo
        environment: test
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: "backup-program,backup-work"
    spec:
      terminationGracePeriodSeconds: 60
      serviceAccountName: mongo-setkeeper
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  environment: test
                  role: mongo
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            environment: test
            role: mongo
      containers:
      - name: mongo
        image: mongo
        command:
        - mongod
        - "--replSet"
        - rs0
        - "--bind_ip_all"
        - "--setParameter=oplogNetworkTimeoutBufferSeconds=1"
        - "--setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0"
        ports:
        - containerPort: 27017
        readinessProbe:
          tcpSocket:
            port: 27017
          periodSeconds: 2
          timeoutSeconds: 5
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
          terminationGracePeriodSeconds: 1
        lifecycle:
          preStop:
            httpGet:
              # Without a slash: older kubelets put one before it themselves, and //prestop leads nowhere.
              path: prestop
              port: 8427
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - name: mongo-persistent-storage
          mountPath: /data/db
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
          readOnly: true
      - name: mongo-sidecar
        image: setkeeper/keeper:1.0
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: "role=mongo,environment=test"
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: "mongo"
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
        volumeMounts:
        - name: keeper-token
          mountPath: "/var/run/secrets/kubernetes.io/serviceaccount"
          readOnly: true
        - name: setkeeper-restart
          mountPath: "/run/setkeeper"
      - name: backup
        image: mongo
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
          value: "$(SETKEEPER_NAMESPACE)/mongo"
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
            name: mongo-backup
        - secretRef:
            name: mongo-backup-password
        volumeMounts:
        - name: mongo-persistent-storage
          mountPath: "/data/db"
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
      - name: backup-program
        emptyDir: {}
      - name: backup-work
        emptyDir: {}
      automountServiceAccountToken: false
      initContainers:
      - name: backup-program
        image: setkeeper/backup:1.0
        args:
        - install
        - "/program"
        resources:
          requests:
            cpu: "10m"
            memory: "64Mi"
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
      - name: seed
        image: mongo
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
              name: mongo-setkeeper
              key: state
              optional: true
        - name: SETKEEPER_SEED_SERVICE
          value: mongo
        - name: SETKEEPER_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: SETKEEPER_BACKUP_OF
          value: "$(SETKEEPER_NAMESPACE)/mongo"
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
            name: mongo-backup
            optional: true
        - secretRef:
            name: mongo-backup-password
            optional: true
        volumeMounts:
        - name: mongo-persistent-storage
          mountPath: "/data/db"
        - name: backup-program
          mountPath: "/opt/setkeeper"
          readOnly: true
        - name: backup-work
          mountPath: "/work"
  volumeClaimTemplates:
  - metadata:
      name: mongo-persistent-storage
      annotations:
        volume.beta.kubernetes.io/storage-class: "fast"
    spec:
      accessModes: [ "ReadWriteOnce" ]
      resources:
        requests:
          storage: 100Gi
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: fast
provisioner: kubernetes.io/glusterfs
parameters:
  resturl: "http://<heketi-rest-url>"
