{{- /* The output of `helm template` has no hooks, because kubectl would run them as ordinary pods. */}}
{{- include "setkeeper.observe" . }}
{{- if .Live.hasCluster }}
{{- $name := include "setkeeper.name" . }}
{{- $selector := include "setkeeper.labels" . | fromYaml }}
{{- include "setkeeper.divide" . }}
{{- /* The account of the config servers may read all parts of a cluster. */}}
{{- $reader := .Parts | default (list .) | first }}
{{- $target := $name }}
{{- $domain := printf "%s.svc.%s" .Release.Namespace .Values.clusterDomain }}
{{- $revision := dict }}
{{- range .Parts }}
{{- $target = print "cluster/" $name }}
{{- $_ := set $revision (include "setkeeper.name" .) (include "setkeeper.revision" . | fromJson) }}
{{- else }}
{{- $domain = print $name "." $domain }}
{{- $revision = include "setkeeper.revision" . | fromJson }}
{{- end }}
{{- /* A rollback renders nothing, but runs the hooks of its revision. `helm test --logs` needs its pod after the end. */}}
{{- range list
  (dict "name" "rollback" "event" "pre-rollback" "delete" "before-hook-creation,hook-succeeded" "detail" (toJson $revision))
  (dict "name" "test" "event" "test" "delete" "before-hook-creation" "detail" $domain) }}
{{- $annotations := dict "helm.sh/hook" .event "helm.sh/hook-delete-policy" .delete "helm.sh/hook-output-log-policy" "hook-failed" }}
{{- /* The proxy of a mesh would keep the pod from ending. */}}
{{- $_ := set $annotations "linkerd.io/inject" "disabled" }}
{{- $labels := set (include "setkeeper.clusterLabel" $reader | fromYaml) "sidecar.istio.io/inject" "false" }}
{{- $metadata := include "setkeeper.metadata" (dict "root" $ "labels" $labels "annotations" $annotations) | fromYaml }}
{{- /* The pod must not count as a member. */}}
{{- range $key, $_ := $selector }}{{ $_ := unset $metadata.labels $key }}{{ end }}
---
apiVersion: v1
kind: Pod
metadata:
  name: {{ $name }}-{{ .name }}
  {{- toYaml $metadata | nindent 2 }}
spec:
  serviceAccountName: {{ include "setkeeper.account" $reader }}
  restartPolicy: Never
  activeDeadlineSeconds: 280
  {{- with include "setkeeper.scheduling" $ | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  {{- with ($.Values.affinity).nodeAffinity }}
  affinity: {{ toJson (dict "nodeAffinity" .) }}
  {{- end }}
  containers:
  - name: {{ .name }}
    {{- include "setkeeper.program" $ | nindent 4 }}
    args:
    - helm-{{ .name }}
    - {{ $target | quote }}
    - {{ .detail | quote }}
{{- end }}
{{- end }}

{{- /* What the check of a rollback must know of a StatefulSet, as JSON. */}}
{{- define "setkeeper.revision" }}
{{- $revision := dict "release" .Release.Name "replicas" (include "setkeeper.replicas" . | int) "image" (include "setkeeper.image" .) }}
{{- $_ := set $revision "tlsMode" (include "setkeeper.wantedTls" . | fromJson).mode }}
{{- $_ := set $revision "login" (not (empty (include "setkeeper.authSecret" .))) }}
{{- $_ := set $revision "size" .Values.storage.size }}
{{- $_ := set $revision "storageClass" (.Values.storage.className | default "") }}
{{- $_ := merge $revision (include "setkeeper.appliedAccess" . | fromJson) }}
{{- with include "setkeeper.role" . }}{{ $_ := set $revision "role" . }}{{ end }}
{{- if has "--shardsvr" (.Values.mongod.args | default list) }}{{ $_ := set $revision "role" "shard" }}{{ end }}
{{- with include "setkeeper.firstRepository" . }}{{ $_ := set $revision "repository" . }}{{ end }}
{{- toJson $revision }}
{{- end }}
