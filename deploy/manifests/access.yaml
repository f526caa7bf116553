# Generated from statefulset.yaml. To change it, add a patch to your own kustomization.yaml.
# docs/security/rbac.md says what fails without each permission.
# For another namespace, set `namespace:` in your own kustomization.yaml, which also changes the RoleBinding.
# Kustomize does not rename the objects in the Role: see docs/deploy/kustomize.md#rename-the-set.

# The identity of the pods.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: mongo-setkeeper
---
# The permissions that the sidecar needs, and no others.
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
---
# It grants the Role to the pods' ServiceAccount.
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
