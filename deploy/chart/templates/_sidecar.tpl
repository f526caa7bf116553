{{/* What the containers with the sidecar's image share. */}}
{{- define "setkeeper.program" -}}
image: {{ .Values.keeper.image | default (printf "localhost/setkeeper/keeper:%s" .Chart.AppVersion) | quote }}
{{- with .Values.keeper.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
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
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* "true" if mongod gets the restart probe. Only false disables it, and null does not. */}}
{{- define "setkeeper.restartProbe" -}}
{{- if and (ne (include "setkeeper.role" .) "router") (ne (toString .Values.mongod.restartProbe) "false") }}true{{ end -}}
{{- end }}

{{/* The sidecar's container. */}}
{{- define "setkeeper.keeper" -}}
- name: setkeeper
  {{- include "setkeeper.program" . | nindent 2 }}
  {{- if include "setkeeper.native" . }}
  restartPolicy: Always
  {{- end }}
  env:
  - name: MONGO_SIDECAR_POD_LABELS
    value: {{ include "setkeeper.selector" . | quote }}
  - name: KUBERNETES_MONGO_SERVICE_NAME
    value: {{ include "setkeeper.name" . | quote }}
  {{- if ne .Values.clusterDomain "cluster.local" }}
  - name: KUBERNETES_CLUSTER_DOMAIN
    value: {{ .Values.clusterDomain | quote }}
  {{- end }}
  {{- with include "setkeeper.access" . | trim }}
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
  {{- if or (include "setkeeper.authSecret" .) (include "setkeeper.tlsSecret" .) (include "setkeeper.sidecarOnlyToken" .) (include "setkeeper.restartProbe" .) }}
  volumeMounts:
  {{- if include "setkeeper.sidecarOnlyToken" . }}
  - name: keeper-token
    mountPath: /var/run/secrets/kubernetes.io/serviceaccount
    readOnly: true
  {{- end }}
  {{- if include "setkeeper.restartProbe" . }}
  - name: setkeeper-restart
    mountPath: /run/setkeeper
  {{- end }}
  {{- with include "setkeeper.accessMounts" . | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  {{- end }}
{{- end }}
