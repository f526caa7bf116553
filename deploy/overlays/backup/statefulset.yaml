# Copies the backup binaries into a volume. From there, it runs in mongod's own image.
- op: add
  path: /spec/template/spec/initContainers
  value:
  - name: backup-program
    image: localhost/setkeeper/backup:0.1.0-SNAPSHOT
    args:
    - install
    - /program
    resources:
      requests:
        cpu: 10m
        memory: 64Mi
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
      mountPath: /program
  # Fills an empty volume from the backups. Repeat here what you change in the container backup.
  - name: seed
    image: mongo
    command:
    - /opt/setkeeper/java/bin/java
    - "@/opt/setkeeper/backup"
    workingDir: /work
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
    - name: SETKEEPER_BACKUP_DISK_LIMIT
      valueFrom:
        resourceFieldRef:
          resource: limits.ephemeral-storage
    envFrom:
    - secretRef:
        name: mongo-backup
        optional: true
    securityContext:
      runAsUser: 999
      runAsNonRoot: true
      readOnlyRootFilesystem: true
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      seccompProfile:
        type: RuntimeDefault
    volumeMounts:
    - name: mongo-persistent-storage
      mountPath: /data/db
    - name: backup-program
      mountPath: /opt/setkeeper
      readOnly: true
    - name: backup-work
      mountPath: /work
- op: add
  path: /spec/template/spec/containers/-
  value:
    name: backup
    # Always the same as mongod's: only the same MongoDB version can open the backups.
    image: mongo
    command:
    - /opt/setkeeper/java/bin/java
    - "@/opt/setkeeper/backup"
    workingDir: /work
    env:
    - name: SETKEEPER_NAMESPACE
      valueFrom:
        fieldRef:
          fieldPath: metadata.namespace
    - name: SETKEEPER_BACKUP_OF
      value: "$(SETKEEPER_NAMESPACE)/mongo"
    # The kubelet evicts the pod if a backup on the node's disk exceeds this limit. Remove it if backup-work is not an emptyDir.
    - name: SETKEEPER_BACKUP_DISK_LIMIT
      valueFrom:
        resourceFieldRef:
          resource: limits.ephemeral-storage
    # For authentication and TLS, add the same variables and files as in the sidecar's container.
    envFrom:
    - secretRef:
        name: mongo-backup
    securityContext:
      runAsUser: 999
      runAsNonRoot: true
      readOnlyRootFilesystem: true
      allowPrivilegeEscalation: false
      capabilities:
        drop:
        - ALL
      seccompProfile:
        type: RuntimeDefault
    volumeMounts:
    - name: mongo-persistent-storage
      mountPath: /data/db
      readOnly: true
    - name: backup-program
      mountPath: /opt/setkeeper
      readOnly: true
    - name: backup-work
      mountPath: /work
- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: backup-program
    emptyDir: {}
# For large data, use a volume of its own: docs/backup/configure.md.
- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: backup-work
    emptyDir: {}
# The cluster autoscaler would keep a node for the temporary files of the backups.
- op: add
  path: /spec/template/metadata/annotations
  value:
    cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: backup-program,backup-work
