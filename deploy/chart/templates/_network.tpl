{{/* "true" if mongod uses IPv6. */}}
{{- define "setkeeper.ipv6" -}}
{{- if or .Values.mongod.ipv6 (has "IPv6" (.Values.ipFamilies | default list)) (has "--ipv6" (.Values.mongod.args | default list)) }}true{{ end }}
{{- end }}

{{/* The address families of a Service. */}}
{{- define "setkeeper.ipFamilies" -}}
ipFamilyPolicy: {{ ternary "SingleStack" "RequireDualStack" (eq (len .Values.ipFamilies) 1) }}
ipFamilies: {{ toJson .Values.ipFamilies }}
{{- end }}

{{/*
The labels of the namespaces that may connect; empty for none. Their defaults are here: Helm would merge those of values.yaml
into the user's labels, and a namespace would need both.
*/}}
{{- define "setkeeper.clientNamespaces" -}}
{{- include "setkeeper.namespaces" (list .Values.networkPolicy.clientNamespaces (dict "setkeeper.io/client" "true")) -}}
{{- end }}
{{- define "setkeeper.monitoringNamespaces" -}}
{{- include "setkeeper.namespaces" (list .Values.monitoring.namespaces (dict "kubernetes.io/metadata.name" "monitoring")) -}}
{{- end }}

{{/* Takes the labels of the values, and their default. A label that is null does not count. */}}
{{- define "setkeeper.namespaces" -}}
{{- if kindIs "map" (first .) -}}
{{- $labels := dict -}}
{{- range $key, $value := first . | default (last .) -}}
{{- if kindIs "string" $value }}{{ $_ := set $labels $key $value }}{{ end -}}
{{- end -}}
{{- with $labels }}{{ toYaml . }}{{ end -}}
{{- end -}}
{{- end }}

{{/*
"true" if the clients may reach the sidecars' port. Without the value, a release keeps what its NetworkPolicy has, because its
Prometheus may come that way. A further shard follows the config servers.
*/}}
{{- define "setkeeper.metricsForClients" -}}
{{- if kindIs "bool" .Values.networkPolicy.metricsForClients -}}
{{- if .Values.networkPolicy.metricsForClients }}true{{ end -}}
{{- else if include "setkeeper.isTemplate" . -}}
{{- if .Release.IsUpgrade }}true{{ end -}}
{{- else if .Release.IsUpgrade -}}
{{- $ports := list -}}
{{- range list (include "setkeeper.name" .) (print (include "setkeeper.sharedName" .) (include "setkeeper.isCluster" . | empty | ternary "" "-config")) | uniq -}}
{{- $rules := dig "spec" "ingress" list (lookup "networking.k8s.io/v1" "NetworkPolicy" $.Release.Namespace .) -}}
{{- range first $rules | default dict | dig "ports" list }}{{ $ports = append $ports (toString .port) }}{{ end -}}
{{- end -}}
{{- if has "8427" $ports }}true{{ end -}}
{{- end -}}
{{- end }}
