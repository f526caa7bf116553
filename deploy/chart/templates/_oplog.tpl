{{/* The annotations of a StatefulSet with the oplog settings, as JSON. Config servers get only the retention. */}}
{{- define "setkeeper.oplogAnnotations" -}}
{{- $annotations := dict -}}
{{- $role := include "setkeeper.role" . -}}
{{- if ne $role "router" -}}
{{- with (.Values.oplog).minRetention }}{{ $_ := set $annotations "oplog.setkeeper.io/min-retention" . }}{{ end -}}
{{- if and (.Values.oplog).size (ne $role "config") }}{{ $_ := set $annotations "oplog.setkeeper.io/size" .Values.oplog.size }}{{ end -}}
{{- end -}}
{{- toJson $annotations -}}
{{- end }}

{{/* The option that gives mongod the retention from its start, before the sidecar can set it; empty if none is needed. */}}
{{- define "setkeeper.oplogOption" -}}
{{- with get (include "setkeeper.oplogAnnotations" . | fromJson) "oplog.setkeeper.io/min-retention" -}}
{{- if contains "--oplogMinRetentionHours" (join " " $.Values.mongod.args) -}}
{{- fail "oplog.minRetention and the argument --oplogMinRetentionHours both set the retention. Remove the argument" -}}
{{- end -}}
{{- with mul (trimAll "hd" . | atoi) (hasSuffix "d" . | ternary 24 1) }}--oplogMinRetentionHours={{ . }}{{ end -}}
{{- end -}}
{{- end }}
