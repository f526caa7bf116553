{{- include "setkeeper.forEach" (list . "setkeeper.budget") }}
{{- define "setkeeper.budget" }}
{{- if .Values.disruptionBudget }}
---
# A drain evicts one member at a time, so that the others keep a majority.
apiVersion: policy/{{ semverCompare ">=1.21.0-0" .Capabilities.KubeVersion.Version | ternary "v1" "v1beta1" }}
kind: PodDisruptionBudget
metadata:
  name: {{ include "setkeeper.name" . }}
  {{- include "setkeeper.metadata" (dict "root" $) | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "setkeeper.labels" . | nindent 6 }}
{{- end }}
{{- end }}
