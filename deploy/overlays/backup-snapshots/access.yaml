# The permissions with which the sidecar takes a VolumeSnapshot for a backup, and starts a pod that saves it. Without the admission
# policy (docs/security/rbac.md#admission-policy), whoever may create pods can read every Secret of the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mongo-snapshot
  labels:
    setkeeper.io/snapshot-of: mongo
rules:
# Kubernetes can't restrict `create` by name.
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  verbs: [create]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  verbs: [create]
- apiGroups: [snapshot.storage.k8s.io]
  resources: [volumesnapshots]
  resourceNames: [mongo-snapshot]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  resourceNames: [mongo-snapshot]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: [mongo-snapshot]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: mongo-snapshot
  labels:
    setkeeper.io/snapshot-of: mongo
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: mongo-snapshot
subjects:
- kind: ServiceAccount
  name: mongo-setkeeper
  namespace: default
