{{- if (.Values.monitoring).metrics }}{{ include "setkeeper.forEach" (list . "setkeeper.metrics" "config" "shard") }}{{ end }}
{{- define "setkeeper.metrics" }}
---
# Tells the Prometheus Operator to read the sidecars' metrics.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "setkeeper.name" . }}
  {{- include "setkeeper.metadata" (dict "root" $ "labels" .Values.monitoring.labels) | nindent 2 }}
spec:
  selector:
    matchLabels:
      {{- include "setkeeper.labels" . | nindent 6 }}
  podMetricsEndpoints:
  - port: setkeeper
{{- if and .Values.networkPolicy.enabled (include "setkeeper.monitoringNamespaces" .) }}
---
# Allows Prometheus to reach the metrics port.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "setkeeper.name" . }}-metrics
  {{- include "setkeeper.metadata" (dict "root" $) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "setkeeper.labels" . | nindent 6 }}
  policyTypes:
  - Ingress
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          {{- include "setkeeper.monitoringNamespaces" . | nindent 10 }}
    ports:
    - port: 8427
{{- end }}
{{- end }}
{{- if (.Values.monitoring).alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "setkeeper.name" . }}
  {{- include "setkeeper.metadata" (dict "root" $ "labels" .Values.monitoring.labels) | nindent 2 }}
spec:
  {{- .Files.Get "monitoring/rules.yaml" | nindent 2 }}
{{- end }}
{{- if (.Values.monitoring).board }}
---
# Grafana's sidecar loads each ConfigMap with this label.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "setkeeper.name" . }}-board
  {{- include "setkeeper.metadata" (dict "root" $ "labels" (dict "grafana_dashboard" "1")) | nindent 2 }}
data:
  setkeeper.json: |
    {{- .Files.Get "monitoring/board.json" | nindent 4 }}
{{- end }}
