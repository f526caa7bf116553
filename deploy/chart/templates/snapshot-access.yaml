{{- include "setkeeper.forEach" (list . "setkeeper.snapshotRights" "config" "shard") }}
{{- define "setkeeper.snapshotRights" }}
{{- if and (.Values.backup).secret (.Values.backup).snapshotClass }}
{{- $name := printf "%s-snapshot" (include "setkeeper.name" .) | quote }}
{{- $labels := dict "setkeeper.io/snapshot-of" (include "setkeeper.name" .) }}
---
# The permissions with which the sidecar takes a VolumeSnapshot for a backup, and starts a pod that saves it. Without the admission
# policy (docs/security/rbac.md#admission-policy), whoever may create pods can read every Secret of the namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  {{- include "setkeeper.metadata" (dict "root" $ "labels" $labels) | nindent 2 }}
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
  resourceNames: [{{ $name }}]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims, pods]
  resourceNames: [{{ $name }}]
  verbs: [get, delete]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: [{{ $name }}]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  {{- include "setkeeper.metadata" (dict "root" $ "labels" $labels) | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ include "setkeeper.account" . }}
  namespace: {{ .Release.Namespace | quote }}
{{- end }}
{{- end }}
