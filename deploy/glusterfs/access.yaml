# The Kubernetes API permissions of the provisioner. The node driver needs none.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: provisioner
  namespace: setkeeper-glusterfs
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: node
  namespace: setkeeper-glusterfs
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: setkeeper-glusterfs-provisioner
rules:
# Finds the PVCs that request a volume, or a bigger one.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [get, list, watch]
# Updates the size in a PVC's status.
- apiGroups: [""]
  resources: [persistentvolumeclaims/status]
  verbs: [patch]
# Creates the volumes for the PVCs, writes their new size, and deletes those that Kubernetes has released.
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get, list, watch, create, patch, delete]
# Reads where the volume service is, and what kind of volume is wanted.
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get, list, watch]
# Writes the Events that `kubectl describe pvc` shows.
- apiGroups: [""]
  resources: [events]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: setkeeper-glusterfs-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: setkeeper-glusterfs-provisioner
subjects:
- kind: ServiceAccount
  name: provisioner
  namespace: setkeeper-glusterfs
---
# Reads the key for the volume service, if a StorageClass names a Secret (secretNamespace, secretName). Keep that Secret in this
# namespace. For one in another namespace, create the same Role and RoleBinding there.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: volume-service-key
  namespace: setkeeper-glusterfs
rules:
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: volume-service-key
  namespace: setkeeper-glusterfs
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: volume-service-key
subjects:
- kind: ServiceAccount
  name: provisioner
  namespace: setkeeper-glusterfs
