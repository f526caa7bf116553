{{/* The checks of "setkeeper.guard" for the login, the certificate's issuer, the users and the access from outside. */}}

{{/*
Members with a key file refuse one without it, unless they run with --transitionToAuth. Each step leads into that mode or out of
it, so the applied values only have to say whether they had it.
*/}}
{{- define "setkeeper.checkLogin" -}}
{{- $secret := "" -}}
{{- range .Live.set.spec.template.spec.volumes -}}
{{- if and (eq .name "keeper-key") .secret }}{{ $secret = .secret.secretName }}{{ end -}}
{{- end -}}
{{- $inTransition := has "--transitionToAuth" (concat (.Live.mongod.command | default list) (.Live.mongod.args | default list)) -}}
{{- $live := empty $secret | ternary "off" (ternary "transition" "required" $inTransition) -}}
{{- $wanted := include "setkeeper.loginMode" . -}}
{{- $isHelms := hasKey (dig "f:template" "f:spec" "f:containers" (printf `k:{"name":%q}` (include "setkeeper.container" .)) dict .Live.helm) "f:command" -}}
{{- $isStale := and (not $isHelms) (ne $inTransition (.Live.applied.transition | default false)) -}}
{{- $skips := and (not (has "transition" (list $live $wanted))) (or $secret (include "setkeeper.role" .) (gt (int .Live.set.spec.replicas) 1)) -}}
{{- $values := list (print "auth.secret=" ($secret | default `""`)) -}}
{{- if and $secret (ne $live (.Values.auth.mode | default "required")) }}{{ $values = append $values (print "auth.mode=" $live) }}{{ end -}}
{{- if and (not $secret) .Values.auth.generate }}{{ $values = list "auth.generate=false" (first $values) }}{{ end -}}
{{- if and (not $inTransition) (has "--transitionToAuth" (.Values.mongod.args | default list)) -}}
{{- $values = append $values "mongod.args without --transitionToAuth" -}}
{{- end -}}
{{- if and (ne $live $wanted) (or $isStale $skips) -}}
The authentication mode is {{ $live }}, and the values say {{ $wanted }}.
{{- if $skips }} A running set takes one step at a time: off, transition, required. setkeeper auth takes them.{{ end }}|{{ join ", " $values }}
{{ else if and (ne $live "required") (eq $wanted "required") (include "setkeeper.horizons" . | fromJsonArray) (not (get .Live.applied "setkeeper.io/external")) (not (get .Live.applied "names.setkeeper.io/members")) -}}
The values would enable external access before the members require authentication.|external.pattern="" until this upgrade has finished
{{ else if and $secret .Values.auth.generate (not .Values.auth.secret) (ne $secret (include "setkeeper.authSecret" .)) -}}
The members have the key file of Secret {{ $secret }}, and would refuse a generated one.|{{ join ", " $values }}
{{ end -}}
{{- end }}

{{/* Members refuse a certificate of another CA. And if Helm deletes cert-manager's Certificate, nobody renews theirs. */}}
{{- define "setkeeper.checkIssuer" -}}
{{- $live := include "setkeeper.liveTls" . | fromJson -}}
{{- $issuer := include "setkeeper.issuer" . | fromJson -}}
{{- $applied := .Live.applied.issuer | default dict -}}
{{- $secret := include "setkeeper.tlsSecret" . -}}
{{- $isOtherSecret := and (include "setkeeper.certificateSource" .) (ne $secret (toString $live.secret)) -}}
{{- if and $secret (has $live.mode (list "preferTLS" "requireTLS")) (or $isOtherSecret (not (deepEqual $issuer $applied))) -}}
The values change the issuer of the certificate. The members reject a certificate from another CA.|
{{- if not $applied }}tls.secret={{ $live.secret }}, and no value for cert-manager
{{- else if eq $applied.kind "ClusterIssuer" }}tls.clusterIssuer={{ $applied.name }}
{{- else if eq $applied.name (print (include "setkeeper.sharedName" .) "-ca") }}tls.certManager=true
{{- else }}tls.issuer={{ $applied.name }}
{{- end }}
{{ end -}}
{{- end }}

{{/* Helm leaves an annotation alone that it never had. Values that lack all users were probably forgotten. */}}
{{- define "setkeeper.checkUsers" -}}
{{- range $kind := include "setkeeper.declaredKinds" . | fromJsonArray -}}
{{- $key := print "setkeeper.io/" $kind -}}
{{- $wanted := include "setkeeper.declared" (list $ $kind) | fromJson -}}
{{- $applied := get $.Live.applied $key | splitList "," | compact -}}
{{- range include "setkeeper.liveDeclared" (list $ $kind) | fromJsonArray -}}
{{- if and (or $wanted $applied) (not (hasKey $wanted .)) (not (and $wanted (has . $applied))) -}}
The annotation {{ $key }} names the Secret {{ . }}, and the values don't.|{{ $kind }}.{{ replace "." "-" . }}.secret={{ . }}{{ if has . $applied }}, or better the former value of {{ $kind }}{{ end }}
{{ end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The members need their Services until they are renamed. A list may grow. */}}
{{- define "setkeeper.checkMemberNames" -}}
{{- $live := dig "metadata" "annotations" "names.setkeeper.io/members" "" .Live.set | nospace | lower -}}
{{- $wanted := include "setkeeper.routedNames" .Values.memberNames -}}
{{- if and $live (eq $live (include "setkeeper.routedNames" $live)) (not (hasPrefix (print (trimSuffix "," $live) ",") (print $wanted ","))) -}}
The members use the names {{ $live }}, and would lose contact without their Services. To change the names, first apply them with the prefix standby:.|memberNames={{ quote $live }}
{{ end -}}
{{- end }}

{{/* Without the annotation, the members keep horizons that lead nowhere. Services that Helm has not made stay open. */}}
{{- define "setkeeper.checkExternal" -}}
{{- $live := dig "metadata" "annotations" "setkeeper.io/external" "" .Live.set -}}
{{- $applied := get .Live.applied "setkeeper.io/external" -}}
{{- $wanted := (.Values.external).pattern | default "" -}}
{{- $isOpen := not (has (trim $live | lower) (list "" "none")) -}}
{{- if and $wanted (ne $wanted $live) (ne $live $applied) -}}
The annotation setkeeper.io/external was changed outside Helm.|external.pattern={{ quote $live }}
{{ else if and $isOpen $applied (not $wanted) -}}
External access is enabled, and the values have no pattern. To disable it, use the pattern none.|external.pattern={{ quote $live }}
{{ else if and $isOpen (not $wanted) (not (include "setkeeper.isSecured" .)) -}}
The annotation setkeeper.io/external enables external access, which needs TLS and authentication.|auth.mode=required and tls.mode=requireTLS, with their Secrets
{{ end -}}
{{- end }}

{{/* What these checks, and that of a rollback, must know of the values later, as JSON. It has no key for a default. */}}
{{- define "setkeeper.appliedAccess" -}}
{{- $applied := include "setkeeper.declarations" . | fromJson -}}
{{- if eq (include "setkeeper.loginMode" .) "transition" }}{{ $_ := set $applied "transition" true }}{{ end -}}
{{- with include "setkeeper.issuer" . | fromJson }}{{ $_ := set $applied "issuer" . }}{{ end -}}
{{- toJson $applied -}}
{{- end }}
