{{- include "setkeeper.forEach" (list . "setkeeper.rights" "config" "shard") }}
{{- define "setkeeper.rights" }}
---
# All Kubernetes API permissions that the sidecar needs. docs/security/rbac.md says what fails without each one.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "setkeeper.account" . }}
  {{- include "setkeeper.metadata" (dict "root" $ "isVital" true "labels" (.Values.serviceAccount).labels "annotations" (.Values.serviceAccount).annotations) | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "setkeeper.account" . }}
  {{- include "setkeeper.metadata" (dict "root" $ "isVital" true) | nindent 2 }}
rules:
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [{{ include "setkeeper.name" . | quote }}]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [pods]
  resourceNames: {{ include "setkeeper.ordinalNames" (include "setkeeper.name" .) }}
  verbs: [patch]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [{{ include "setkeeper.account" . | quote }}]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ include "setkeeper.account" . | quote }}]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [""]
  resources: [events]
  verbs: [get, create, patch]
{{- if eq (include "setkeeper.role" .) "config" }}
# The coordinator finds the shards and the routers by their label.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "setkeeper.account" . }}
  {{- include "setkeeper.metadata" (dict "root" $ "isVital" true) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "setkeeper.account" . }}
subjects:
- kind: ServiceAccount
  name: {{ include "setkeeper.account" . }}
  namespace: {{ .Release.Namespace }}
{{- if .Values.zones.tags }}
---
# A ClusterRole belongs to no namespace, so its name includes the namespace of the release.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ .Release.Namespace }}-{{ include "setkeeper.account" . }}-nodes
  {{- include "setkeeper.metadata" (dict "root" $ "isGlobal" true) | nindent 2 }}
rules:
- apiGroups: [""]
  resources: [nodes]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ .Release.Namespace }}-{{ include "setkeeper.account" . }}-nodes
  {{- include "setkeeper.metadata" (dict "root" $ "isGlobal" true) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ .Release.Namespace }}-{{ include "setkeeper.account" . }}-nodes
subjects:
- kind: ServiceAccount
  name: {{ include "setkeeper.account" . }}
  namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
