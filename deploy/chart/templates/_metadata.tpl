{{/*
The name of the StatefulSet and of its Service. The names of the other objects begin with it. All templates have the prefix
"setkeeper.", because a parent chart shares their names.
*/}}
{{- define "setkeeper.name" -}}
{{ include "setkeeper.sharedName" . }}{{ with .Part }}{{ .suffix }}{{ end }}
{{- end }}

{{/* The same for a replica set. For a part of a sharded cluster, the cluster's name, which the Secrets begin with. */}}
{{- define "setkeeper.sharedName" -}}
{{- if .Values.fullnameOverride -}}
{{ .Values.fullnameOverride }}
{{- else -}}
{{ .Release.Name }}{{ with .Values.nameOverride }}-{{ . }}{{ end }}
{{- end -}}
{{- end }}

{{/*
The metadata of an object, without its name. It takes `root`, the object's own `labels` and `annotations`, and `isGlobal` for an
object without a namespace. Argo CD runs no checks, so it must not prune an object that `isVital` to a part of a cluster.
*/}}
{{- define "setkeeper.metadata" -}}
{{- $metadata := dict -}}
{{- if not .isGlobal }}{{ $_ := set $metadata "namespace" .root.Release.Namespace }}{{ end -}}
{{- with merge dict (.labels | default dict) (.root.Values.commonLabels | default dict) -}}
{{- $_ := set $metadata "labels" . -}}
{{- end -}}
{{- $kept := dict -}}
{{- if and .isVital .root.Part (not (.root.Live).hasCluster) }}{{ $kept = dict "argocd.argoproj.io/sync-options" "Prune=false" }}{{ end -}}
{{- with merge dict (.annotations | default dict) (.root.Values.commonAnnotations | default dict) $kept -}}
{{- $_ := set $metadata "annotations" . -}}
{{- end -}}
{{- with $metadata }}{{ toYaml . }}{{ end -}}
{{- end }}
