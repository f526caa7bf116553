{{- include "setkeeper.forEach" (list . "setkeeper.userObjects" "config") }}
{{- define "setkeeper.userObjects" }}
{{- /* The objects around the declared users and roles. The users' own Secrets have passwords: see secrets.yaml. */}}
{{- $name := include "setkeeper.name" . }}
{{- $users := include "setkeeper.declared" (list . "users") | fromJson }}
{{- $roles := include "setkeeper.declared" (list . "roles") | fromJson }}
{{- $metadata := include "setkeeper.metadata" (dict "root" $ "labels" (dict "setkeeper.io/users-of" $name)) }}
{{- range $secret, $entries := $roles }}
{{- if $entries }}
{{ include "setkeeper.secret" (dict "root" $ "name" $secret "entries" $entries) }}
{{- end }}
{{- end }}
{{- $connections := list }}
{{- /* The config servers have taken over the users of a converted set. */}}
{{- $writer := empty (.Values.sharding).converted | ternary $name (print $name "-config") }}
{{- range keys $users | sortAlpha }}
{{- $connections = append $connections (print . "-connection") }}
---
# The primary's sidecar writes the data.
apiVersion: v1
kind: Secret
metadata:
  name: {{ last $connections }}
  {{- include "setkeeper.metadata" (dict "root" $ "labels" (dict "setkeeper.io/users-of" $writer)) | nindent 2 }}
type: servicebinding.io/mongodb
{{- end }}
{{- if or $users $roles }}
---
# The only Secrets that the sidecars may read, and write.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-users
  {{- $metadata | nindent 2 }}
rules:
- apiGroups: [""]
  resources: [secrets]
  resourceNames: {{ concat (keys $users | sortAlpha) (keys $roles | sortAlpha) | toJson }}
  verbs: [get, list, watch]
{{- with $connections }}
- apiGroups: [""]
  resources: [secrets]
  resourceNames: {{ toJson . }}
  verbs: [get, list, watch, patch]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-users
  {{- $metadata | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-users
subjects:
- kind: ServiceAccount
  name: {{ include "setkeeper.account" . }}
  namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
