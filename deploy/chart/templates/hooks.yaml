{{- /* The output of `helm template` has no hooks, because kubectl would run them as ordinary pods. */}}
{{- include "setkeeper.observe" . }}
{{- if .Live.hasCluster }}
{{- $name := include "setkeeper.name" . }}
{{- $selector := include "setkeeper.labels" . | fromYaml }}
{{- $revision := dict "release" .Release.Name "replicas" (include "setkeeper.replicas" . | int) "image" (include "setkeeper.image" .) }}
{{- $_ := set $revision "tlsMode" (include "setkeeper.wantedTls" . | fromJson).mode }}
{{- $_ := set $revision "login" (not (empty (include "setkeeper.authSecret" .))) }}
{{- $_ := set $revision "size" .Values.storage.size }}
{{- $_ := set $revision "storageClass" (.Values.storage.className | default "") }}
{{- $_ := merge $revision (include "setkeeper.appliedAccess" . | fromJson) }}
{{- /* A rollback renders nothing, but runs the hooks of its revision. `helm test --logs` needs its pod after the end. */}}
{{- range list
  (dict "name" "rollback" "event" "pre-rollback" "delete" "before-hook-creation,hook-succeeded" "detail" (toJson $revision))
  (dict "name" "test" "event" "test" "delete" "before-hook-creation" "detail" (printf "%s.%s.svc.%s" $name $.Release.Namespace $.Values.clusterDomain)) }}
{{- $annotations := dict "helm.sh/hook" .event "helm.sh/hook-delete-policy" .delete "helm.sh/hook-output-log-policy" "hook-failed" }}
{{- /* The proxy of a mesh would keep the pod from ending. */}}
{{- $_ := set $annotations "linkerd.io/inject" "disabled" }}
{{- $metadata := include "setkeeper.metadata" (dict "root" $ "labels" (dict "sidecar.istio.io/inject" "false") "annotations" $annotations) | fromYaml }}
{{- /* The pod must not count as a member. */}}
{{- range $key, $_ := $selector }}{{ $_ := unset $metadata.labels $key }}{{ end }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-{{ .name }}
  {{- toYaml $metadata | nindent 2 }}
spec:
  serviceAccountName: {{ include "setkeeper.account" $ }}
  restartPolicy: Never
  activeDeadlineSeconds: 280
  {{- with include "setkeeper.scheduling" $ | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  containers:
  - name: {{ .name }}
    {{- include "setkeeper.program" $ | nindent 4 }}
    args:
    - helm-{{ .name }}
    - {{ $name | quote }}
    - {{ .detail | quote }}
{{- end }}
{{- end }}
