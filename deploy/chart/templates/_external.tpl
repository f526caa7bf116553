{{/*
The horizons of external.pattern, or memberNames as the only one, as JSON. It has the syntax of the annotation setkeeper.io/external. Each horizon has:

  addresses    for each pod its `host` and `port`, and the `certificateName` that covers the host
  sharesHost   whether all pods have one host
  hasOwnPorts  whether each pod has another port
*/}}
{{- define "setkeeper.horizons" -}}
{{- $horizons := list -}}
{{- /* Of a sharded cluster, only the routers are exposed. They are its last part. */ -}}
{{- if not .Part }}{{ include "setkeeper.divide" . }}{{ end -}}
{{- $pods := .Parts | default (list .) | last | include "setkeeper.replicas" | int | max 1 | int -}}
{{- $names := include "setkeeper.routedNames" .Values.memberNames -}}
{{- $value := empty $names | ternary "external.pattern" "memberNames" -}}
{{- if and $names (or (include "setkeeper.isCluster" .) (include "setkeeper.role" .)) -}}
{{- fail "memberNames is only for a replica set. To expose the routers of a sharded cluster, set external.pattern" -}}
{{- else if and $names (ne ((.Values.external).pattern | default "none") "none") -}}
{{- fail "memberNames and external.pattern can't be combined. Set external.pattern=none, because external clients can use the members' names too" -}}
{{- end -}}
{{- range $names | default (.Values.external).pattern | default "" | nospace | lower | splitList ";" | compact -}}
{{- $pattern := splitList "=" . | last -}}
{{- if ne $pattern "none" -}}
{{- $addresses := list -}}
{{- $hosts := list -}}
{{- $ports := list -}}
{{- /* Two addresses show what differs between the pods, also in a set of one. */ -}}
{{- range max 2 $pods | int | until -}}
{{- $address := include "setkeeper.address" (list $pattern $value .) | fromJson -}}
{{- if has $address $addresses -}}
{{- fail (printf "%s %q gives two pods the same address. Write {ordinal} into the host, or a port such as {30000+ordinal}" $value $pattern) -}}
{{- end -}}
{{- $addresses = append $addresses $address -}}
{{- $hosts = append $hosts $address.host -}}
{{- $ports = append $ports $address.port -}}
{{- end -}}
{{- $horizons = append $horizons (dict "addresses" (slice $addresses 0 $pods) "sharesHost" (eq (len (uniq $hosts)) 1) "hasOwnPorts" (deepEqual (uniq $ports) $ports)) -}}
{{- end -}}
{{- end -}}
{{- toJson $horizons -}}
{{- end }}

{{/* The pattern in a value of memberNames, whether it is in use or on standby. */}}
{{- define "setkeeper.routedNames" -}}
{{- $pattern := default "" . | nospace | lower | trimPrefix "standby:" -}}
{{- if ne $pattern "none" }}{{ $pattern }}{{ end -}}
{{- end }}

{{/* A list of hosts as the `dnsNames` and `ipAddresses` of a certificate, as JSON. */}}
{{- define "setkeeper.alternativeNames" -}}
{{- $names := dict "dnsNames" list "ipAddresses" list -}}
{{- range . -}}
{{- $kind := regexMatch "^[0-9.]+$" . | ternary "ipAddresses" "dnsNames" -}}
{{- $_ := set $names $kind (append (get $names $kind) .) -}}
{{- end -}}
{{- toJson $names -}}
{{- end }}

{{/* One address of a horizon. Takes a pattern, the name of its value, and an ordinal. */}}
{{- define "setkeeper.address" -}}
{{- $pattern := first . -}}
{{- $value := index . 1 -}}
{{- $ordinal := last . -}}
{{- $text := $pattern -}}
{{- if contains "," $pattern -}}
{{- $list := splitList "," $pattern -}}
{{- if ge $ordinal (len $list) }}{{ fail (printf "%s lists no address for the pod with the ordinal %d. Add one" $value $ordinal) }}{{ end -}}
{{- $text = index $list $ordinal -}}
{{- else -}}
{{- range regexFindAll "[{]([0-9]+[+])?ordinal([+][0-9]+)?[}]" $text -1 -}}
{{- $sum := $ordinal -}}
{{- range regexFindAll "[0-9]+" . -1 }}{{ $sum = add $sum (atoi .) }}{{ end -}}
{{- $text = replace . (toString $sum) $text -}}
{{- end -}}
{{- end -}}
{{- $parts := split ":" $text -}}
{{- $port := $parts._1 | default "27017" | atoi -}}
{{- $label := "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?" -}}
{{- $isValid := and (regexMatch (printf "^%s([.]%[1]s)*(:[1-9][0-9]*)?$" $label) $text) (not (regexMatch ":([0-9]+[{]|.*[}].)" $pattern)) -}}
{{- if or (not $isValid) (and (ne $value "memberNames") (regexMatch "^[0-9.]+$" $parts._0)) (gt $port 65535) -}}
{{- fail (printf "%s %q is not a DNS name with a port. Write a pattern such as mongo-{ordinal}.db.example.org:27017 or db.example.org:{30000+ordinal}" $value $pattern) -}}
{{- end -}}
{{- $hasWildcard := regexMatch "^[^.:]*[{][^.:]*([.][^.:{]+){2,}(:.*)?$" $pattern -}}
{{- toJson (dict "host" $parts._0 "port" $port "certificateName" (ternary (regexReplaceAll "^[^.]*" $parts._0 "*") $parts._0 $hasWildcard)) -}}
{{- end }}

{{/* "true" if the values give the set what access from outside needs. */}}
{{- define "setkeeper.isSecured" -}}
{{- if and (eq (include "setkeeper.loginMode" .) "required") (has (include "setkeeper.wantedTls" . | fromJson).mode (list "preferTLS" "requireTLS")) }}true{{ end -}}
{{- end }}
