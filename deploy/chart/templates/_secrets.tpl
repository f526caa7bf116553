{{/* A Secret. Takes `root`, `name` and its `entries` as text, and may take `type`, `labels` and `annotations`. */}}
{{- define "setkeeper.secret" -}}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .name }}
  {{- include "setkeeper.metadata" . | nindent 2 }}
type: {{ .type | default "Opaque" }}
data:
  {{- range $key, $text := .entries }}
  {{ $key | quote }}: {{ b64enc $text | quote }}
  {{- end }}
{{- end }}

{{/* The same for a generated one. Helm deletes a Secret of that name first only if it `replaces` one. */}}
{{- define "setkeeper.generated" -}}
{{- $own := dict "chart.setkeeper.io/generated" "true" -}}
{{- if .root.Live.hasCluster -}}
{{- $_ := set $own "helm.sh/hook" "pre-install,pre-upgrade" -}}
{{- $_ := set $own "helm.sh/hook-delete-policy" (empty .replaces | ternary "hook-failed" "before-hook-creation") -}}
{{- else -}}
{{- $_ := set $own "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" -}}
{{- end -}}
{{- include "setkeeper.secret" (set . "annotations" (merge $own (.annotations | default dict))) -}}
{{- end }}

{{/* A Secret in the cluster, as JSON; an empty object if it is missing. Takes the root and a name. */}}
{{- define "setkeeper.liveSecret" -}}
{{- if (first .).Live.hasCluster }}{{ lookup "v1" "Secret" (first .).Release.Namespace (last .) | toJson }}{{ else }}{}{{ end -}}
{{- end }}

{{/* Stops if running members mount a Secret that is lost. Takes the root and its name. */}}
{{- define "setkeeper.requireUnused" -}}
{{- range dig "spec" "template" "spec" "volumes" list (first .).Live.set -}}
{{- if and (eq (dig "secret" "secretName" "" .) (last $)) (gt (dig "status" "readyReplicas" 0 (first $).Live.set | int) 0) -}}
{{- fail (printf "the Secret %s/%s is missing, and the running members would refuse a pod with a new one. Create it again from your copy; or delete all pods of the set, and upgrade again" (first $).Release.Namespace (last $)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{- define "setkeeper.generateLogin" -}}
{{- $name := include "setkeeper.authSecret" . -}}
{{- if not (include "setkeeper.liveSecret" (list . $name) | fromJson) -}}
{{- include "setkeeper.requireUnused" (list . $name) }}
{{ include "setkeeper.generated" (dict "root" . "name" $name "entries" (dict "username" "setkeeper" "password" (randAlphaNum 32) "key" (randAlphaNum 1008))) }}
{{- end -}}
{{- end }}

{{/* The CA for ten years and the certificate for two, in the form in which `setkeeper rotate certificates` renews them. */}}
{{- define "setkeeper.generateCertificate" -}}
{{- $set := include "setkeeper.name" . -}}
{{- $name := include "setkeeper.tlsSecret" . -}}
{{- $caName := print $set "-ca" -}}
{{- if not (include "setkeeper.liveSecret" (list . $name) | fromJson) -}}
{{- $ca := dict -}}
{{- with include "setkeeper.liveSecret" (list . $caName) | fromJson -}}
{{- if ne (dig "metadata" "annotations" "setkeeper.io/ca-of" "" .) $set -}}
{{- fail (printf "the Secret %s/%s exists, and is no CA that Setkeeper has made for this set. Delete it if nothing uses it, or set tls.secret" $.Release.Namespace $caName) -}}
{{- end -}}
{{- if hasKey .data "former-ca.crt" }}{{ include "setkeeper.requireUnused" (list $ $name) }}{{ end -}}
{{- $ca = buildCustomCert (get .data "tls.crt") (get .data "tls.key") -}}
{{- else -}}
{{- include "setkeeper.requireUnused" (list . $name) -}}
{{- $ca = genCA (print "setkeeper-ca-" (randNumeric 8)) 3650 }}
{{ include "setkeeper.generated" (dict "root" . "name" $caName "type" "kubernetes.io/tls" "annotations" (dict "setkeeper.io/ca-of" $set) "entries" (dict "tls.crt" $ca.Cert "tls.key" $ca.Key)) }}
{{- end -}}
{{- $own := genSignedCert $set nil (include "setkeeper.certificateNames" . | fromJsonArray) 730 $ca -}}
{{- $entries := dict "tls.crt" $own.Cert "tls.key" $own.Key "tls-combined.pem" (print $own.Cert $own.Key) "ca.crt" $ca.Cert }}
{{ include "setkeeper.generated" (dict "root" . "name" $name "type" "kubernetes.io/tls" "annotations" (dict "setkeeper.io/ca-secret" $caName) "entries" $entries) }}
{{- end -}}
{{- end }}

{{/*
A user's Secret. If the values differ from it, a copy with those values replaces it. That keeps the password, and the name
NAME-alt that a rotation has chosen. The sidecars drop no user whose Secret is missing for a moment.
*/}}
{{- define "setkeeper.generateUser" -}}
{{- $live := include "setkeeper.liveSecret" (list .root .name) | fromJson -}}
{{- if and $live (not (dig "metadata" "annotations" "chart.setkeeper.io/generated" "" $live)) -}}
{{- fail (printf "the Secret %s/%s exists, and the chart has not made it. To use it as it is, give that user only secret: %[2]s. Otherwise give the user another key" .root.Release.Namespace .name) -}}
{{- end -}}
{{- $present := dict -}}
{{- range $key, $text := $live.data }}{{ $_ := set $present $key (b64dec $text) }}{{ end -}}
{{- $entries := deepCopy $present -}}
{{- range $key, $text := .entries -}}
{{- if not (and (eq $key "username") (eq (get $present $key) (print $text "-alt"))) }}{{ $_ := set $entries $key $text }}{{ end -}}
{{- end -}}
{{- $_ := set $entries "password" ($present.password | default (randAlphaNum 32)) -}}
{{- if not (deepEqual $entries $present) }}
{{ include "setkeeper.generated" (dict "root" .root "name" .name "entries" $entries "replaces" $live "labels" ($live.metadata).labels "annotations" ($live.metadata).annotations) }}
{{- end -}}
{{- end }}
