{{/* The name of the sidecars' ServiceAccount, of their Role and of the record. The sidecar derives the record's name itself. */}}
{{- define "mongo.account" -}}
{{ .Release.Name }}-setkeeper
{{- end }}

{{/* The labels that select the set's pods, one per line. */}}
{{- define "mongo.labels" -}}
{{- if .Values.labels -}}
{{ toYaml .Values.labels }}
{{- else -}}
role: {{ .Release.Name }}
environment: test
{{- end }}
{{- end }}

{{/* The same labels in the format of the sidecar's setting: k=v,k=v */}}
{{- define "mongo.selector" -}}
{{- if .Values.labels -}}
{{- $pairs := list -}}
{{- range $key, $value := .Values.labels }}{{ $pairs = append $pairs (printf "%s=%s" $key $value) }}{{ end -}}
{{ join "," $pairs }}
{{- else -}}
role={{ .Release.Name }},environment=test
{{- end }}
{{- end }}

{{/*
"true" if Setkeeper runs as a native sidecar. Nodes know native sidecars from 1.29 on, and may be three minor versions
older than the API server, whose version this is.
*/}}
{{- define "mongo.native" -}}
{{- $known := semverCompare ">=1.32.0-0" .Capabilities.KubeVersion.Version -}}
{{- if or (eq .Values.keeper.nativeSidecar "always") (and $known (eq .Values.keeper.nativeSidecar "auto")) -}}true{{- end }}
{{- end }}

{{/* How mongod uses TLS. A release of a chart without `tls.mode` may be upgraded with its old values. */}}
{{- define "mongo.tlsMode" -}}
{{- .Values.tls.mode | default "requireTLS" -}}
{{- end }}

{{/* The variables by which the sidecar and the backup process connect to the mongods, and the files that they name. */}}
{{- define "mongo.access" -}}
{{- with .Values.auth.secret -}}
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
{{- if and .Values.tls.secret (ne (include "mongo.tlsMode" .) "allowTLS") }}
- name: MONGO_SSL_ENABLED
  value: "true"
- name: MONGO_TLS_CA
  value: {{ printf "/etc/setkeeper/tls/%s" .Values.tls.ca | quote }}
- name: MONGO_TLS_CERT
  value: {{ printf "/etc/setkeeper/tls/%s" .Values.tls.certificate | quote }}
{{- end }}
{{- end }}
{{- define "mongo.accessMounts" -}}
{{- if .Values.auth.secret -}}
- name: keeper-key
  mountPath: /etc/setkeeper/key
  readOnly: true
{{- end }}
{{- if .Values.tls.secret }}
- name: tls
  mountPath: /etc/setkeeper/tls
  readOnly: true
{{- end }}
{{- end }}

{{/* The sidecar's container. */}}
{{- define "mongo.keeper" -}}
- name: setkeeper
  image: {{ .Values.keeper.image | default (printf "setkeeper/keeper:%s" .Chart.AppVersion) | quote }}
  {{- with .Values.keeper.pullPolicy }}
  imagePullPolicy: {{ . }}
  {{- end }}
  {{- if include "mongo.native" . }}
  restartPolicy: Always
  {{- end }}
  env:
  - name: MONGO_SIDECAR_POD_LABELS
    value: {{ include "mongo.selector" . | quote }}
  - name: KUBERNETES_MONGO_SERVICE_NAME
    value: {{ .Release.Name | quote }}
  {{- if ne .Values.clusterDomain "cluster.local" }}
  - name: KUBERNETES_CLUSTER_DOMAIN
    value: {{ .Values.clusterDomain | quote }}
  {{- end }}
  {{- with include "mongo.access" . | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  {{- range $name, $value := .Values.keeper.env }}
  - name: {{ $name | quote }}
    value: {{ $value | quote }}
  {{- end }}
  ports:
  - name: setkeeper
    containerPort: 8427
  readinessProbe:
    httpGet:
      path: /readyz
      port: 8427
    periodSeconds: 1
    timeoutSeconds: 5
  livenessProbe:
    httpGet:
      path: /healthz
      port: 8427
    initialDelaySeconds: 300
    periodSeconds: 10
    timeoutSeconds: 5
  securityContext:
    runAsNonRoot: true
    readOnlyRootFilesystem: true
    allowPrivilegeEscalation: false
    capabilities:
      drop:
      - ALL
    seccompProfile:
      type: RuntimeDefault
  {{- with .Values.keeper.resources }}
  resources:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  {{- if or .Values.auth.secret .Values.tls.secret }}
  volumeMounts:
  {{- include "mongo.accessMounts" . | trim | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The labels of the Prometheus Operator's objects, as a field of their metadata. */}}
{{- define "mongo.monitoringLabels" -}}
{{- with .Values.monitoring.labels -}}
labels:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The members' addresses, as in a connection string. */}}
{{- define "mongo.hosts" -}}
{{- $hosts := list -}}
{{- range $ordinal := until (int .Values.replicas) }}
{{- $hosts = append $hosts (printf "%s-%d.%s.%s.svc.%s:27017" $.Release.Name $ordinal $.Release.Name $.Release.Namespace $.Values.clusterDomain) }}
{{- end -}}
{{ join "," $hosts }}
{{- end }}
