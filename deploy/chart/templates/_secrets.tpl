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

{{/* "true" if the running set mounts a Secret. Takes the root and its name. */}}
{{- define "setkeeper.isMounted" -}}
{{- $names := list -}}
{{- range dig "spec" "template" "spec" "volumes" list (first .).Live.set }}{{ $names = append $names (include "setkeeper.secretOfVolume" .) }}{{ end -}}
{{- if has (last .) $names }}true{{ end -}}
{{- end }}

{{/* Stops if running members mount a Secret that is lost. Takes the root and its name. */}}
{{- define "setkeeper.requireUnused" -}}
{{- if and (include "setkeeper.isMounted" .) (gt (dig "status" "readyReplicas" 0 (first .).Live.set | int) 0) -}}
{{- fail (printf "the Secret %s/%s is missing, and the running members would refuse a pod with a new one. Create it again from your copy; or delete all pods of the set, and upgrade again" (first $).Release.Namespace (last $)) -}}
{{- end -}}
{{- end }}

{{/*
Stops if a Secret has the name of a generated one, and belongs to something else. Takes `root`, the `secret`, the `entries` that
the pods need, the annotation that is the `mark` of a generated one, and the `value` that names a Secret of the user.
*/}}
{{- define "setkeeper.requireOwn" -}}
{{- $name := .secret.metadata.name -}}
{{- $start := printf "the Secret %s/%s exists, and" .root.Release.Namespace $name -}}
{{- $remedy := "If something else uses it, give the set another name with nameOverride. Otherwise delete it" -}}
{{- range .entries -}}
{{- if not (dig "data" . "" $.secret) }}{{ fail (printf "%s lacks the entry %s, which the members need. %s" $start . $remedy) }}{{ end -}}
{{- end -}}
{{- if not (or (dig "metadata" "annotations" .mark "" .secret) (include "setkeeper.isMounted" (list .root $name))) -}}
{{- fail (printf "%s the chart did not create it. To use it as it is, set %s=%s. %s" $start .value $name $remedy) -}}
{{- end -}}
{{- end }}

{{/* Stops if cert-manager would overwrite a Secret of something else. Takes the root, and the name of Certificate and Secret. */}}
{{- define "setkeeper.requireNoRival" -}}
{{- with include "setkeeper.liveSecret" . | fromJson -}}
{{- $marks := .metadata.annotations | default dict -}}
{{- $set := include "setkeeper.name" (first $) -}}
{{- $isIssued := eq (get $marks "cert-manager.io/certificate-name") (last $) -}}
{{- $isGenerated := or (eq (get $marks "setkeeper.io/ca-of") $set) (eq (get $marks "setkeeper.io/ca-secret") (print $set "-ca")) -}}
{{- if not (or $isIssued $isGenerated) -}}
{{- fail (printf "the Secret %s/%s exists, and cert-manager would overwrite its key. If something else uses it, give the set another name with nameOverride. Otherwise delete it" (first $).Release.Namespace (last $)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{- define "setkeeper.generateLogin" -}}
{{- $name := include "setkeeper.authSecret" . -}}
{{- with include "setkeeper.liveSecret" (list . $name) | fromJson -}}
{{- include "setkeeper.requireOwn" (dict "root" $ "secret" . "entries" (list "username" "password" "key") "mark" "chart.setkeeper.io/generated" "value" "auth.secret") -}}
{{- else -}}
{{- include "setkeeper.requireUnused" (list . $name) }}
{{ include "setkeeper.generated" (dict "root" . "name" $name "entries" (dict "username" "setkeeper" "password" (randAlphaNum 32) "key" (randAlphaNum 1008))) }}
{{- end -}}
{{- end }}

{{/* The CA for ten years and the certificate for two, in the form in which `setkeeper rotate certificates` renews them. */}}
{{- define "setkeeper.generateCertificate" -}}
{{- $set := include "setkeeper.name" . -}}
{{- $name := include "setkeeper.tlsSecret" . -}}
{{- $caName := print $set "-ca" -}}
{{- with include "setkeeper.liveSecret" (list . $name) | fromJson -}}
{{- include "setkeeper.requireOwn" (dict "root" $ "secret" . "entries" (list "tls-combined.pem" "ca.crt") "mark" "setkeeper.io/ca-secret" "value" "tls.secret") -}}
{{- else -}}
{{- $ca := dict -}}
{{- with include "setkeeper.liveSecret" (list . $caName) | fromJson -}}
{{- if ne (dig "metadata" "annotations" "setkeeper.io/ca-of" "" .) $set -}}
{{- fail (printf "the Secret %s/%s exists, and is not a CA that Setkeeper created for this set. Delete it if nothing uses it, or set tls.secret" $.Release.Namespace $caName) -}}
{{- end -}}
{{- if hasKey .data "former-ca.crt" }}{{ include "setkeeper.requireUnused" (list $ $name) }}{{ end -}}
{{- $ca = buildCustomCert (get .data "tls.crt") (get .data "tls.key") -}}
{{- else -}}
{{- include "setkeeper.requireUnused" (list . $name) -}}
{{- $ca = genCA (print "setkeeper-ca-" (randNumeric 8)) 3650 }}
{{ include "setkeeper.generated" (dict "root" . "name" $caName "type" "kubernetes.io/tls" "annotations" (dict "setkeeper.io/ca-of" $set) "entries" (dict "tls.crt" $ca.Cert "tls.key" $ca.Key)) }}
{{- end -}}
{{- $hosts := include "setkeeper.certificateNames" . | fromJsonArray | include "setkeeper.alternativeNames" | fromJson -}}
{{- $own := genSignedCert $set $hosts.ipAddresses $hosts.dnsNames 730 $ca -}}
{{- $entries := dict "tls.crt" $own.Cert "tls.key" $own.Key "tls-combined.pem" (print $own.Cert $own.Key) "ca.crt" $ca.Cert }}
{{ include "setkeeper.generated" (dict "root" . "name" $name "type" "kubernetes.io/tls" "annotations" (dict "setkeeper.io/ca-secret" $caName) "entries" $entries) }}
{{- end -}}
{{- end }}

{{/*
A user's Secret. If the values differ from it, a copy with those values replaces it. That keeps the password, and the name
NAME-alt that a rotation has chosen. The sidecars drop no user whose Secret is missing for a moment.

A new user gets the connection options for a fast failover. An existing user keeps its options, unless the values set them. An
annotation marks options that come from the values, so that removing the value removes them.
*/}}
{{- define "setkeeper.generateUser" -}}
{{- $live := include "setkeeper.liveSecret" (list .root .name) | fromJson -}}
{{- $isGenerated := or (dig "metadata" "annotations" "chart.setkeeper.io/generated" "" $live) (dig "metadata" "labels" "setkeeper.io/restored-from" "" $live) -}}
{{- if and $live (not (and $isGenerated (dig "data" "database" "" $live))) -}}
{{- fail (printf "the Secret %s/%s exists, and the chart did not create it for a user. To use it as it is, give that user only secret: %[2]s. Otherwise give the user another key" .root.Release.Namespace .name) -}}
{{- end -}}
{{- $present := dict -}}
{{- range $key, $text := $live.data }}{{ $_ := set $present $key (b64dec $text) }}{{ end -}}
{{- $entries := deepCopy $present -}}
{{- if not $present.password }}{{ $_ := merge $entries (include "setkeeper.lostLogin" . | fromJson) }}{{ end -}}
{{- $mark := "chart.setkeeper.io/options-from-values" -}}
{{- $liveAnnotations := ($live.metadata).annotations | default dict -}}
{{- if or (not $entries.password) (hasKey $liveAnnotations $mark) }}{{ $_ := set $entries "connectionOptions" (include "setkeeper.withFailoverOptions" "") }}{{ end -}}
{{- $annotations := omit $liveAnnotations $mark -}}
{{- if .entries.connectionOptions }}{{ $_ := set $annotations $mark "true" }}{{ end -}}
{{- range $key, $text := .entries -}}
{{- if not (and (eq $key "username") (eq (get $entries $key) (print $text "-alt"))) }}{{ $_ := set $entries $key $text }}{{ end -}}
{{- end -}}
{{- $_ := set $entries "password" ($entries.password | default (randAlphaNum 32)) -}}
{{- if not (and (deepEqual $entries $present) (deepEqual $annotations $liveAnnotations)) }}
{{ include "setkeeper.generated" (dict "root" .root "name" .name "entries" $entries "replaces" $live "labels" ($live.metadata).labels "annotations" $annotations) }}
{{- end -}}
{{- end }}

{{/*
The credentials and connection options of a user whose Secret is lost, as JSON; an empty object for a new user. They come from
the connection Secret. Takes `root`, and the `name` of the user's Secret.
*/}}
{{- define "setkeeper.lostLogin" -}}
{{- $login := dict -}}
{{- if has .name (include "setkeeper.liveDeclared" (list .root "users") | fromJsonArray) -}}
{{- $connection := include "setkeeper.liveSecret" (list .root (print .name "-connection")) | fromJson -}}
{{- range $key, $text := pick ($connection.data | default dict) "username" "password" }}{{ $_ := set $login $key (b64dec $text) }}{{ end -}}
{{- $query := dig "data" "uri" "" $connection | b64dec | regexFind "authSource=.*" -}}
{{- with regexReplaceAll "^authSource=[^&]*|&tls=true.*" $query "" }}{{ $_ := set $login "connectionOptions" (trimPrefix "&" .) }}{{ end -}}
{{- /* The StatefulSet's generation stays, so only the revision makes this work once. */ -}}
{{- $token := print "new-passwords/" .root.Release.Revision -}}
{{- if and (not $login.password) (ne (.root.Values.confirm | default "") $token) -}}
{{- fail (printf "the password in the Secret %s/%s is lost, and %[2]s-connection has no copy. A new one would lock the user's applications out. Create the Secret again from your copy; or set confirm=%[3]s for a new password, and restart them" .root.Release.Namespace .name $token) -}}
{{- end -}}
{{- end -}}
{{- toJson $login -}}
{{- end }}
