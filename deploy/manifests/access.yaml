# All Kubernetes API permissions that the sidecar needs. docs/security/rbac.md says what fails without each one.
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
# Reads the desired state of the set. Rules name their objects wherever Kubernetes supports that.
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [mongo]
  verbs: [get, list, watch]
# Finds the pods.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
# Finds volumes that may hold a config. Until that is known, no set is initiated.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# Maintains the state ConfigMap: the set's identity, the highest _id that was ever used, and the requests that were
# carried out.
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
# Writes the Events that `kubectl describe statefulset mongo` shows.
- apiGroups: [""]
  resources: [events]
  verbs: [get, create, patch]
# On its own pod, the sidecar writes the label with its member's role and the latest decision. The names cover every size of the
# set. Kustomize does not rename them with the StatefulSet: see docs/deploy/kustomize.md#rename-the-set.
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    mongo-0, mongo-1, mongo-2, mongo-3, mongo-4, mongo-5, mongo-6, mongo-7, mongo-8, mongo-9,
    mongo-10, mongo-11, mongo-12, mongo-13, mongo-14, mongo-15, mongo-16, mongo-17, mongo-18, mongo-19,
    mongo-20, mongo-21, mongo-22, mongo-23, mongo-24, mongo-25, mongo-26, mongo-27, mongo-28, mongo-29,
    mongo-30, mongo-31, mongo-32, mongo-33, mongo-34, mongo-35, mongo-36, mongo-37, mongo-38, mongo-39,
    mongo-40, mongo-41, mongo-42, mongo-43, mongo-44, mongo-45, mongo-46, mongo-47, mongo-48, mongo-49]
  verbs: [patch]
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
  # A subject must name its namespace. For another one, set `namespace:` in your own kustomization.yaml, which changes
  # it everywhere.
  namespace: default
