{{/*
The horizons of external.pattern, as JSON. It has the syntax of the annotation setkeeper.io/external. Each horizon has:

  addresses    for each pod its `host` and `port`, and the `certificateName` that covers the host
  sharesHost   whether all pods have one host
  hasOwnPorts  whether each pod has another port
*/}}
{{- define "setkeeper.horizons" -}}
{{- $horizons := list -}}
{{- /* Of a sharded cluster, only the routers are exposed. They are its last part. */ -}}
{{- if not .Part }}{{ include "setkeeper.divide" . }}{{ end -}}
{{- $pods := .Parts | default (list .) | last | include "setkeeper.replicas" | int | max 1 | int -}}
{{- range (.Values.external).pattern | default "" | nospace | lower | splitList ";" | compact -}}
{{- $pattern := splitList "=" . | last -}}
{{- if ne $pattern "none" -}}
{{- $addresses := list -}}
{{- $hosts := list -}}
{{- $ports := list -}}
{{- /* Two addresses show what differs between the pods, also in a set of one. */ -}}
{{- range max 2 $pods | int | until -}}
{{- $address := include "setkeeper.address" (list $pattern .) | fromJson -}}
{{- if has $address $addresses -}}
{{- fail (printf "external.pattern %q gives two pods the same address. Write {ordinal} into the host, or a port such as {30000+ordinal}" $pattern) -}}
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

{{/* One of these addresses. Takes a pattern and an ordinal. */}}
{{- define "setkeeper.address" -}}
{{- $pattern := first . -}}
{{- $ordinal := last . -}}
{{- $text := $pattern -}}
{{- if contains "," $pattern -}}
{{- $list := splitList "," $pattern -}}
{{- if ge $ordinal (len $list) }}{{ fail (printf "external.pattern lists no address for the pod with the ordinal %d. Add one" $ordinal) }}{{ end -}}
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
{{- if or (not $isValid) (regexMatch "^[0-9.]+$" $parts._0) (gt $port 65535) -}}
{{- fail (printf "external.pattern %q is not a DNS name with a port. Write a pattern such as mongo-{ordinal}.db.example.org:27017 or db.example.org:{30000+ordinal}" $pattern) -}}
{{- end -}}
{{- $hasWildcard := regexMatch "^[^.:]*[{][^.:]*([.][^.:{]+){2,}(:.*)?$" $pattern -}}
{{- toJson (dict "host" $parts._0 "port" $port "certificateName" (ternary (regexReplaceAll "^[^.]*" $parts._0 "*") $parts._0 $hasWildcard)) -}}
{{- end }}

{{/* "true" if the values give the set what access from outside needs. */}}
{{- define "setkeeper.isSecured" -}}
{{- if and (eq (include "setkeeper.loginMode" .) "required") (has (include "setkeeper.wantedTls" . | fromJson).mode (list "preferTLS" "requireTLS")) }}true{{ end -}}
{{- end }}
