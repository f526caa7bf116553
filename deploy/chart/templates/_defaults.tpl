{{/*
Fills in the root's values that are unset, once, when "setkeeper.observe" has read the cluster:

  secureDefaults is true, or the set is new  those of `setkeeper create`
  the StatefulSet exists                     what it runs with
  secureDefaults is false                    none

Where the chart can't tell, .Undecided has the message with which "setkeeper.guard" stops. The members of a migration or a standby
must match their source, so they get only the resources. .HasDefaultUser says whether the user `app` is the chart's.
*/}}
{{- define "setkeeper.applyDefaults" -}}
{{- $name := include "setkeeper.name" . -}}
{{- $unset := include "setkeeper.unsetValues" . | fromJsonArray -}}
{{- $choice := .Values.secureDefaults -}}
{{- $doubt := "" -}}
{{- if kindIs "bool" $choice -}}
{{- if $choice }}{{ include "setkeeper.useDefaults" (list . $unset) }}{{ end -}}
{{- else if .Live.set -}}
{{- include "setkeeper.keepAccess" (list . $unset) -}}
{{- include "setkeeper.keepResources" . -}}
{{- else if not .Live.hasCluster -}}
{{- $doubt = "it can't read the cluster here" -}}
{{- if not .Values.mongod.image }}{{ $unset = append $unset "mongod.image" }}{{ end -}}
{{- else if or (include "setkeeper.firstClaim" (list . $name)) (and (include "setkeeper.isCluster" .) (include "setkeeper.firstClaim" (list . (print $name "-config")))) -}}
{{- /* An uninstall keeps the generated Secrets with the volumes. If no value asks for them, the defaults have made them. */ -}}
{{- $generated := include "setkeeper.generatedBefore" . | fromJson -}}
{{- if and (has "auth" $unset) $generated.auth (or $generated.tls (not (has "tls" $unset))) (or $generated.users (not (has "users" $unset))) -}}
{{- include "setkeeper.useDefaults" (list . $unset) -}}
{{- else -}}
{{- $doubt = "it finds only the PVCs of an earlier set" -}}
{{- end -}}
{{- else -}}
{{- include "setkeeper.useDefaults" (list . $unset) -}}
{{- end -}}
{{- if and .Live.applied.defaultUser (ne (toString $choice) "false") (not (hasKey (.Values.users | default dict) "app")) }}{{ include "setkeeper.useDefaults" (list . (list "users")) }}{{ end -}}
{{- if and $doubt $unset -}}
{{- $_ := set . "Undecided" (printf "the chart does not know whether the set %s/%s is new, because %s. These values are unset: %s.\nFor a new set, set secureDefaults=true: it gets authentication, TLS, a user, resources and a pinned MongoDB.\nFor a set that has run without these defaults, set secureDefaults=false (docs/deploy/helm.md#defaults)" .Release.Namespace $name $doubt (join ", " $unset)) -}}
{{- end -}}
{{- end }}

{{/* The values that have a default and are unset, as JSON. */}}
{{- define "setkeeper.unsetValues" -}}
{{- $values := .Values -}}
{{- $unset := list -}}
{{- if not ($values.join).seeds -}}
{{- if not (or $values.auth.secret (kindIs "bool" $values.auth.generate)) }}{{ $unset = append $unset "auth" }}{{ end -}}
{{- if not (or $values.tls.secret (include "setkeeper.issuer" . | fromJson) (kindIs "bool" $values.tls.generate)) }}{{ $unset = append $unset "tls" }}{{ end -}}
{{- if and (not $values.users) (or (has "auth" $unset) (include "setkeeper.authSecret" .)) }}{{ $unset = append $unset "users" }}{{ end -}}
{{- end -}}
{{- range list "mongod" "keeper" (and ($values.backup).secret "backup") | compact -}}
{{- if not (get $values .).resources }}{{ $unset = append $unset (print . ".resources") }}{{ end -}}
{{- end -}}
{{- toJson $unset -}}
{{- end }}

{{/* Gives values their defaults. Takes the root, and names as in "setkeeper.unsetValues". */}}
{{- define "setkeeper.useDefaults" -}}
{{- $root := first . -}}
{{- $production := $root.Files.Get "values-production.yaml" | fromYaml -}}
{{- range last . -}}
{{- $section := trimSuffix ".resources" . -}}
{{- if eq . "users" -}}
{{- $_ := set $root.Values "users" (set ($root.Values.users | default dict) "app" (include "setkeeper.defaultUser" $root | fromJson)) -}}
{{- $_ := set $root "HasDefaultUser" true -}}
{{- else if eq . $section -}}
{{- $_ := set (get $root.Values .) "generate" true -}}
{{- else -}}
{{- $_ := set (get $root.Values $section) "resources" (get $production $section).resources -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The default of users.app, as JSON. Its database has the set's name, unless MongoDB reserves that. */}}
{{- define "setkeeper.defaultUser" -}}
{{- $name := include "setkeeper.name" . | replace "." "-" -}}
{{- $roles := list "readWrite" (and (include "setkeeper.isCluster" .) "enableSharding") | compact -}}
{{- dict "database" (has $name (list "admin" "config" "local") | ternary "app" $name) "roles" $roles | toJson -}}
{{- end }}

{{/* Which of the Secrets for `auth`, `tls` and `users` exist as the defaults make them, as JSON. */}}
{{- define "setkeeper.generatedBefore" -}}
{{- $secrets := dict -}}
{{- range list "auth" "tls" "ca" "app" }}{{ $_ := set $secrets . (include "setkeeper.liveSecret" (list $ (print (include "setkeeper.name" $) "-" .)) | fromJson) }}{{ end -}}
{{- $mark := "chart.setkeeper.io/generated" -}}
{{- $user := include "setkeeper.defaultUser" . | fromJson -}}
{{- $entries := list -}}
{{- range list "username" "database" "roles" }}{{ $entries = append $entries (dig "data" . "" $secrets.app | b64dec | trimSuffix "-alt") }}{{ end -}}
{{- $isCharts := or (dig "metadata" "annotations" $mark "" $secrets.app) (dig "metadata" "labels" "setkeeper.io/restored-from" "" $secrets.app) -}}
{{- dict
  "auth" (dig "metadata" "annotations" $mark "" $secrets.auth)
  "tls" (or (dig "metadata" "annotations" "setkeeper.io/ca-secret" "" $secrets.tls) (and (not $secrets.tls) (dig "metadata" "annotations" "setkeeper.io/ca-of" "" $secrets.ca)))
  "users" (and $isCharts (deepEqual $entries (list "app" $user.database (join ", " $user.roles)))) | toJson -}}
{{- end }}

{{/*
Keeps the authentication, the TLS and the user of a running set whose Secrets have the chart's names. For other Secrets, the
upgrade checks name the values. Takes the root and the unset values.
*/}}
{{- define "setkeeper.keepAccess" -}}
{{- $root := first . -}}
{{- $unset := last . -}}
{{- $values := $root.Values -}}
{{- $name := include "setkeeper.name" $root -}}
{{- $words := concat ($root.Live.mongod.command | default list) ($root.Live.mongod.args | default list) -}}
{{- $generated := dict -}}
{{- if or (has "tls" $unset) (and (has "users" $unset) (not $root.Live.applied)) }}{{ $generated = include "setkeeper.generatedBefore" $root | fromJson }}{{ end -}}
{{- $tls := include "setkeeper.liveTls" $root | fromJson -}}
{{- $leaves := dict -}}
{{- if and (has "auth" $unset) (include "setkeeper.isMounted" (list $root (print $name "-auth"))) -}}
{{- $_ := set $values.auth "generate" true -}}
{{- if and (has "--transitionToAuth" $words) (ne (include "setkeeper.loginMode" $root) "transition") }}{{ $_ := set $leaves "auth" "transition" }}{{ end -}}
{{- end -}}
{{- if and (has "tls" $unset) $generated.tls (eq (toString $tls.secret) (print $name "-tls")) -}}
{{- $_ := set $values.tls "generate" true -}}
{{- if not (kindIs "bool" $values.tls.clientsWithoutCertificates) }}{{ $_ := set $values.tls "clientsWithoutCertificates" $tls.anyClient }}{{ end -}}
{{- if and (eq $tls.mode "allowTLS") (eq (include "setkeeper.tlsMode" $root) "requireTLS") }}{{ $_ := set $leaves "tls" $tls.mode }}{{ end -}}
{{- end -}}
{{- range $section, $mode := $leaves -}}
{{- $_ := set $root "Undecided" (printf "the set %s/%s runs with %s.mode=%s, and the values leave that mode without saying in which direction. Set %[3]s.generate=true to keep its Secret, or false to disable it" $root.Release.Namespace $name $section $mode) -}}
{{- end -}}
{{- if not $root.Live.applied -}}
{{- if and (has "users" $unset) $generated.users (has (print $name "-app") (include "setkeeper.liveDeclared" (list $root "users") | fromJsonArray)) }}{{ include "setkeeper.useDefaults" (list $root (list "users")) }}{{ end -}}
{{- /* The upgrade checks know only the chart's own volumes and options. */ -}}
{{- $options := "" -}}
{{- range $words }}{{ if not (has . ($values.mongod.args | default list)) }}{{ $options = print $options " " . }}{{ end }}{{ end -}}
{{- $hasKey := false -}}
{{- range $root.Live.set.spec.template.spec.volumes }}{{ if eq .name "keeper-key" }}{{ $hasKey = true }}{{ end }}{{ end -}}
{{- $isOpaque := or (not $root.Live.mongod) (regexMatch "--config\\b| -f " $options) -}}
{{- $hidden := list -}}
{{- if and (has "auth" $unset) (not $hasKey) (or $isOpaque (regexMatch "--(keyFile|auth)\\b" $options)) }}{{ $hidden = append $hidden "auth" }}{{ end -}}
{{- if and (has "tls" $unset) (eq $tls.mode "disabled") (or $isOpaque (contains "--sslMode" $options)) }}{{ $hidden = append $hidden "tls" }}{{ end -}}
{{- with $hidden -}}
{{- $_ := set $root "Undecided" (printf "the StatefulSet %s/%s may run with authentication or TLS, and would restart without. Name its Secret in %s.secret; or set secureDefaults=false if it has none" $root.Release.Namespace $name (join ".secret and " .)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Keeps the resources of a running set's containers. New backups get the default if the sidecar has resources, too. */}}
{{- define "setkeeper.keepResources" -}}
{{- $name := include "setkeeper.name" . -}}
{{- $member := .Live.set -}}
{{- $router := dict -}}
{{- if include "setkeeper.isCluster" . }}{{ range .Live.sets -}}
{{- if eq (regexReplaceAll "-shard-[0-9]+$" .metadata.name "-shard") (print $name "-shard") }}{{ $member = . }}{{ end -}}
{{- if eq .metadata.name (print $name "-router") }}{{ $router = . }}{{ end -}}
{{- end }}{{ end -}}
{{- $live := include "setkeeper.liveResources" $member | fromJson -}}
{{- if not .Values.mongod.resources -}}
{{- $_ := set .Values.mongod "resources" $live.mongo -}}
{{- if include "setkeeper.isCluster" . -}}
{{- range $key, $resources := dict "configServers" .Live.mongod.resources "routers" (include "setkeeper.liveResources" $router | fromJson).mongos -}}
{{- $own := get $.Values.sharding $key | default dict -}}
{{- $_ := set $.Values.sharding $key (set $own "resources" ($own.resources | default $resources)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $_ := set .Values.keeper "resources" (.Values.keeper.resources | default $live.setkeeper | default (get $live "mongo-sidecar") | default dict) -}}
{{- if and (.Values.backup).secret (not .Values.backup.resources) -}}
{{- $_ := set .Values.backup "resources" $live.backup -}}
{{- if and .Values.keeper.resources (not (hasKey $live "backup")) }}{{ include "setkeeper.useDefaults" (list . (list "backup.resources")) }}{{ end -}}
{{- /* "setkeeper.backupResources" has lowered the default, and does so again while the restore test runs elsewhere. */ -}}
{{- if and (has (toString (($live.backup).requests).memory) (list "416Mi" "512Mi")) (eq (toString (($live.backup).limits).memory) "2560Mi") }}{{ $_ := set $live.backup.requests "memory" "1Gi" }}{{ end -}}
{{- end -}}
{{- end }}

{{/* The resources of a StatefulSet's containers by their names, as JSON. */}}
{{- define "setkeeper.liveResources" -}}
{{- $pod := dig "spec" "template" "spec" dict . -}}
{{- $resources := dict -}}
{{- range concat ($pod.initContainers | default list) ($pod.containers | default list) }}{{ $_ := set $resources .name (.resources | default dict) }}{{ end -}}
{{- toJson $resources -}}
{{- end }}
