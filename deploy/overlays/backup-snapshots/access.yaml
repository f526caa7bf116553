# Generated from statefulset.yaml. To change it, add a patch to your own kustomization.yaml.
# The permissions with which the sidecar takes a VolumeSnapshot for a backup, and starts a pod that saves it.
# The admission policy restricts them: docs/security/rbac.md#admission-policy.

apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: mongo-snapshot
  labels:
    setkeeper.io/snapshot-of: mongo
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
