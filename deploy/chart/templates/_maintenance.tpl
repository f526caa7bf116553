{{/*
The schedule of the maintenance CronJob; empty if there is none. By default, an upgrade adds no CronJob, because the
sidecar's image may be older than this chart.
*/}}
{{- define "setkeeper.maintenanceSchedule" -}}
{{- include "setkeeper.observe" . -}}
{{- $values := .Values.maintenance | default dict -}}
{{- $live := .Live.set -}}
{{- if include "setkeeper.isCluster" . -}}
{{- range .Live.sets }}{{ if eq .metadata.name (print (include "setkeeper.sharedName" $) "-config") }}{{ $live = . }}{{ end }}{{ end -}}
{{- end -}}
{{- $hasPolicy := or $values.schedule $values.maxStorage $values.expansionInterval $values.autoRebuild $values.autoSpread $values.certificateLifetime -}}
{{- $hadCronJob := dig "metadata" "annotations" "maintain.setkeeper.io/schedule" "" $live -}}
{{- $byDefault := or $hasPolicy $hadCronJob (and (not $live) (include "setkeeper.tlsSecret" .)) -}}
{{- if kindIs "bool" $values.enabled | ternary $values.enabled $byDefault }}{{ $values.schedule | default "*/10 * * * *" }}{{ end -}}
{{- end }}

{{/* The annotations of a StatefulSet with the maintenance policy, as JSON. */}}
{{- define "setkeeper.maintenancePolicy" -}}
{{- $policy := dict -}}
{{- if ne (include "setkeeper.role" .) "router" -}}
{{- $values := .Values.maintenance | default dict -}}
{{- range $key, $value := dict "schedule" (include "setkeeper.maintenanceSchedule" .) "max-storage" $values.maxStorage "expansion-interval" $values.expansionInterval "rebuild" $values.autoRebuild "spread" $values.autoSpread "certificate-lifetime" $values.certificateLifetime -}}
{{- if $value }}{{ $_ := set $policy (print "maintain.setkeeper.io/" $key) (toString $value) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- toJson $policy -}}
{{- end }}

{{/* The name of the maintenance objects for a set or cluster of this name. That of a CronJob may have 52 characters. */}}
{{- define "setkeeper.maintenanceName" -}}
{{ if gt (len .) 43 }}{{ trunc 32 . }}{{ adler32sum . }}{{ else }}{{ . }}{{ end }}-maintain
{{- end }}

{{/* The metadata of these objects, without the name. */}}
{{- define "setkeeper.maintenanceMetadata" -}}
{{ include "setkeeper.metadata" (dict "root" . "labels" (dict "setkeeper.io/maintenance-of" (include "setkeeper.sharedName" .))) }}
{{- end }}
