{{/* The name of the sidecars' ServiceAccount, of their Role and of the record. The sidecar derives the record's name itself. */}}
{{- define "setkeeper.account" -}}
{{ include "setkeeper.name" . }}-setkeeper
{{- end }}

{{/* The labels that select the set's pods, one per line. */}}
{{- define "setkeeper.labels" -}}
{{- if .Values.labels -}}
{{ toYaml .Values.labels }}
{{- else -}}
role: {{ include "setkeeper.name" . }}
environment: test
{{- end }}
{{- end }}

{{/* The same labels in the format of the sidecar's setting: k=v,k=v */}}
{{- define "setkeeper.selector" -}}
{{- if .Values.labels -}}
{{- $pairs := list -}}
{{- range $key, $value := .Values.labels }}{{ $pairs = append $pairs (printf "%s=%s" $key $value) }}{{ end -}}
{{ join "," $pairs }}
{{- else -}}
role={{ include "setkeeper.name" . }},environment=test
{{- end }}
{{- end }}

{{/*
"true" if Setkeeper runs as a native sidecar. Nodes know native sidecars from 1.29 on, and may be three minor versions
older than the API server, whose version this is.
*/}}
{{- define "setkeeper.native" -}}
{{- $known := semverCompare ">=1.32.0-0" .Capabilities.KubeVersion.Version -}}
{{- if or (eq .Values.keeper.nativeSidecar "always") (and $known (eq .Values.keeper.nativeSidecar "auto")) -}}true{{- end }}
{{- end }}

{{/* How mongod uses TLS. */}}
{{- define "setkeeper.tlsMode" -}}
{{- .Values.tls.mode | default "requireTLS" -}}
{{- end }}

{{/* The variables by which the sidecar and the backup process connect to the mongods, and the files that they name. */}}
{{- define "setkeeper.access" -}}
{{- with include "setkeeper.authSecret" . -}}
- name: MONGODB_USERNAME
  valueFrom:
    secretKeyRef:
      name: {{ . | quote }}
      key: username
- name: MONGODB_PASSWORD
  valueFrom:
    secretKeyRef:
      name: {{ . | quote }}
      key: password
- name: SETKEEPER_KEY_FILE
  value: /etc/setkeeper/key/key
{{- end }}
{{- if and (include "setkeeper.tlsSecret" .) (ne (include "setkeeper.tlsMode" .) "allowTLS") }}
- name: MONGO_SSL_ENABLED
  value: "true"
- name: MONGO_TLS_CA
  value: {{ printf "/etc/setkeeper/tls/%s" .Values.tls.ca | quote }}
- name: MONGO_TLS_CERT
  value: {{ printf "/etc/setkeeper/tls/%s" .Values.tls.certificate | quote }}
{{- end }}
{{- end }}
{{- define "setkeeper.accessMounts" -}}
{{- if include "setkeeper.authSecret" . -}}
- name: keeper-key
  mountPath: /etc/setkeeper/key
  readOnly: true
{{- end }}
{{- if include "setkeeper.tlsSecret" . }}
- name: tls
  mountPath: /etc/setkeeper/tls
  readOnly: true
{{- end }}
{{- end }}

{{/* The fields of a pod that say where it may run, and how it gets its images. */}}
{{- define "setkeeper.scheduling" -}}
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
{{- range . }}
- name: {{ . | quote }}
{{- end }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The members' addresses, as in a connection string. */}}
{{- define "setkeeper.hosts" -}}
{{- $name := include "setkeeper.name" . -}}
{{- $hosts := list -}}
{{- range $ordinal := until (include "setkeeper.replicas" . | int) }}
{{- $hosts = append $hosts (printf "%s-%d.%s.%s.svc.%s:27017" $name $ordinal $name $.Release.Namespace $.Values.clusterDomain) }}
{{- end -}}
{{ join "," $hosts }}
{{- end }}

{{/* The name of the container that runs MongoDB. */}}
{{- define "setkeeper.container" -}}
{{ eq (include "setkeeper.role" .) "router" | ternary "mongos" "mongo" }}
{{- end }}

{{/* The names PREFIX-0 to PREFIX-49 as JSON, for a Role. RBAC has no wildcards, and a replica set has at most 50 members. */}}
{{- define "setkeeper.ordinalNames" -}}
{{- $names := list -}}
{{- range until 50 }}{{ $names = append $names (print $ "-" .) }}{{ end -}}
{{- toJson $names -}}
{{- end }}
