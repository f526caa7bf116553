{{- include "setkeeper.forEach" (list . "setkeeper.services") }}
{{- define "setkeeper.services" }}
---
# The governing Service. It gives each member its stable name.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "setkeeper.name" . }}
  {{- include "setkeeper.metadata" (dict "root" $ "isVital" true "labels" (dict "name" (include "setkeeper.name" .)) "annotations" (.Values.service).annotations) | nindent 2 }}
spec:
  {{- if .Values.ipFamilies }}
  {{- include "setkeeper.ipFamilies" . | nindent 2 }}
  {{- end }}
  clusterIP: None
  # A mongod must resolve its own name and the others' before its pod is ready, because readiness depends on it.
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 27017
  selector:
    {{- include "setkeeper.labels" . | nindent 4 }}
{{- if .Values.primaryService }}
---
# The Service of the primary. It selects the label that the sidecar sets.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "setkeeper.name" . }}-primary
  {{- include "setkeeper.metadata" (dict "root" $ "annotations" (.Values.service).annotations) | nindent 2 }}
spec:
  {{- if .Values.ipFamilies }}
  {{- include "setkeeper.ipFamilies" . | nindent 2 }}
  {{- end }}
  ports:
  - name: mongodb
    port: 27017
  selector:
    {{- include "setkeeper.labels" . | nindent 4 }}
    setkeeper.io/role: primary
{{- end }}
{{- end }}
