{{/* The Secret with the sidecars' user and the key file; empty for a set without a login. */}}
{{- define "setkeeper.authSecret" -}}
{{- if .Values.auth.secret }}{{ .Values.auth.secret }}{{ else if .Values.auth.generate }}{{ include "setkeeper.sharedName" . }}-auth{{ end -}}
{{- end }}

{{/* The login that the values ask for: "off", "transition" or "required". */}}
{{- define "setkeeper.loginMode" -}}
{{- if not (include "setkeeper.authSecret" .) }}off
{{- else if has "--transitionToAuth" (.Values.mongod.args | default list) }}transition
{{- else }}{{ .Values.auth.mode | default "required" }}
{{- end -}}
{{- end }}

{{/*
The declared users, or roles, by the names of their Secrets, as JSON. Takes the root, and "users" or "roles". Each has the entries
of its Secret except the password, or none if the Secret is not the chart's.
*/}}
{{- define "setkeeper.declared" -}}
{{- $root := first . -}}
{{- $kind := last . -}}
{{- $declared := dict -}}
{{- range $key, $value := get $root.Values $kind | default dict -}}
{{- if not (kindIs "map" $value) -}}
{{- else if $value.secret -}}
{{- if $value.connectionOptions }}{{ fail (printf "users.%s has both secret and connectionOptions. Move connectionOptions into the Secret %s" $key $value.secret) }}{{ end -}}
{{- $_ := set $declared $value.secret dict -}}
{{- else -}}
{{- range list "database" (eq $kind "users" | ternary "roles" "privileges") -}}
{{- if not (hasKey $value .) }}{{ fail (printf "%s.%s has no %s. Set that, or name a Secret of your own in %[1]s.%[2]s.secret" $kind $key .) }}{{ end -}}
{{- end -}}
{{- $entries := dict "database" $value.database "roles" (join ", " $value.roles) -}}
{{- if eq $kind "roles" -}}
{{- $_ := merge $entries (dict "role" ($value.name | default $key) "privileges" (toJson $value.privileges)) -}}
{{- $_ := set $declared (printf "%s-role-%s" (include "setkeeper.sharedName" $root) $key) $entries -}}
{{- else if regexMatch "^(auth|tls|ca|backup|role-.*|.*-connection)$" $key -}}
{{- fail (printf "the Secret of users.%s would have the name of another one of this set. Choose another key, and give it name: %[1]s" $key) -}}
{{- else -}}
{{- with $value.connectionOptions }}{{ $_ := set $entries "connectionOptions" (include "setkeeper.withFailoverOptions" .) }}{{ end -}}
{{- $_ := set $declared (printf "%s-%s" (include "setkeeper.sharedName" $root) $key) (set $entries "username" ($value.name | default $key)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $declared -}}
{{- end }}

{{/* The given connection options, after those for a fast failover that they do not set. */}}
{{- define "setkeeper.withFailoverOptions" -}}
{{- $options := list -}}
{{- range $name, $value := dict "connectTimeoutMS" 3000 "heartbeatFrequencyMS" 2000 -}}
{{- if not (regexMatch (printf "(?i)(^|&)%s=" $name) $) }}{{ $options = append $options (printf "%s=%d" $name $value) }}{{ end -}}
{{- end -}}
{{- append $options . | compact | join "&" -}}
{{- end }}

{{/* What a StatefulSet declares, as JSON. The users and roles of a sharded cluster are on its config servers. */}}
{{- define "setkeeper.declaredKinds" -}}
{{- has (include "setkeeper.role" .) (list "" "config") | ternary (list "users" "roles") list | toJson -}}
{{- end }}

{{/* The annotations of the StatefulSet that declare users, roles, horizons, member names and a drain, as JSON. */}}
{{- define "setkeeper.declarations" -}}
{{- $annotations := dict -}}
{{- if (.Part).drains }}{{ $_ := set $annotations "setkeeper.io/drain" "true" }}{{ end -}}
{{- range $kind := include "setkeeper.declaredKinds" . | fromJsonArray -}}
{{- with include "setkeeper.declared" (list $ $kind) | fromJson -}}
{{- $_ := set $annotations (print "setkeeper.io/" $kind) (keys . | sortAlpha | join ",") -}}
{{- end -}}
{{- end -}}
{{- with (.Values.external).pattern }}{{ $_ := set $annotations "setkeeper.io/external" . }}{{ end -}}
{{- with .Values.memberNames }}{{ $_ := set $annotations "names.setkeeper.io/members" . }}{{ end -}}
{{- range list "users" "roles" "external" -}}
{{- if hasKey (merge dict (($.Values.statefulSet).annotations | default dict) ($.Values.commonAnnotations | default dict)) (print "setkeeper.io/" .) -}}
{{- fail (printf "the annotation setkeeper.io/%s needs further objects. Remove it from the values, and set the value %[1]s instead" .) -}}
{{- end -}}
{{- end -}}
{{- toJson $annotations -}}
{{- end }}

{{/* The Secrets that the running set, or its config servers, declare, as JSON. Takes the root, and "users" or "roles". */}}
{{- define "setkeeper.liveDeclared" -}}
{{- $root := first . -}}
{{- $set := $root.Live.set -}}
{{- range $root.Live.sets -}}
{{- if and ($root.Values.sharding).converted (eq .metadata.name (print (include "setkeeper.name" $root) "-config")) }}{{ $set = . }}{{ end -}}
{{- end -}}
{{- regexFindAll "[^,\\s]+" (dig "metadata" "annotations" (print "setkeeper.io/" (last .)) "" $set) -1 | default list | toJson -}}
{{- end }}
