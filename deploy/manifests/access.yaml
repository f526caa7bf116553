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
# Finds the pods. On its own pod, the sidecar writes the label with its member's role and the latest decision.
# The rule names no pods, because Kustomize would not rename them with the StatefulSet.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch, patch]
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
