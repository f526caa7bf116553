{{/* The command of a mongod or mongos, as a YAML list. */}}
{{- define "setkeeper.command" -}}
{{ include "setkeeper.server" . }}
- "--bind_ip_all"
{{- if and .Values.mongod.failoverParameters (not (regexMatch ":4([.@-]|$)" (include "setkeeper.image" .))) }}
{{- range list "oplogNetworkTimeoutBufferSeconds=1" "oplogFetcherSteadyStateMaxFetcherRestarts=0" }}
{{- if not (contains (first (splitList "=" .)) (join " " $.Values.mongod.args)) }}
- {{ printf "--setParameter=%s" . | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- /* The sidecar has the chart's key file, so it needs no localhost exception. With these arguments it may. */}}
{{- if not (regexMatch "enableLocalhostAuthBypass|--keyFile|--clusterAuthMode|--config|(^| )-f " (join " " .Values.mongod.args)) }}
- "--setParameter=enableLocalhostAuthBypass=false"
{{- end }}
{{- with include "setkeeper.oplogOption" . }}
- {{ quote . }}
{{- end }}
{{- if include "setkeeper.authSecret" . }}
- "--keyFile"
- /etc/mongod/key/key
{{- if and (eq (include "setkeeper.loginMode" .) "transition") (not (has "--transitionToAuth" (.Values.mongod.args | default list))) }}
- "--transitionToAuth"
{{- end }}
{{- end }}
{{- if include "setkeeper.tlsSecret" . }}
- "--tlsMode"
- {{ include "setkeeper.tlsMode" . }}
- "--tlsCertificateKeyFile"
- {{ printf "/etc/mongod/tls/%s" .Values.tls.certificate | quote }}
- "--tlsCAFile"
- {{ printf "/etc/mongod/tls/%s" .Values.tls.ca | quote }}
{{- if and (include "setkeeper.anyClient" .) (not (has "--tlsAllowConnectionsWithoutCertificates" (.Values.mongod.args | default list))) }}
- "--tlsAllowConnectionsWithoutCertificates"
{{- end }}
{{- end }}
{{- if and (include "setkeeper.ipv6" .) (not (has "--ipv6" (.Values.mongod.args | default list))) }}
- "--ipv6"
{{- end }}
{{- range .Values.mongod.args }}
- {{ . | quote }}
{{- end }}
{{- end }}

{{/*
Checks the command of a mongod or mongos against server-options.txt, as `setkeeper check` does. It fails if the server would not
start, or would break the sidecar or the backups, and prints one line for each warning. Messages show no value, which may be secret.
*/}}
{{- define "setkeeper.checkOptions" -}}
{{- if .Values.mongod.args -}}
{{- $words := include "setkeeper.command" . | fromYamlArray -}}
{{- $server := first $words -}}
{{- $place := "mongod.args" -}}
{{- with (.Part).values }}{{ $place = printf "%sargs or mongod.args" . }}{{ end -}}
{{- $table := dict -}}
{{- range .Files.Lines "server-options.txt" }}{{ if regexMatch "^\\w" . }}{{ $row := regexSplit " +" . 7 }}{{ $_ := set $table (first $row) $row }}{{ end }}{{ end -}}
{{- $image := include "setkeeper.image" . -}}
{{- $version := regexFind "(^|/)(mongo|mongodb|mongodb-[a-z]+-server|percona-server-mongodb):v?([4-9]|[1-9][0-9])(\\.[0-9]+)?" $image | splitList ":" | last | trimPrefix "v" -}}
{{- if eq $version "4" }}{{ $version = "4.4" }}{{ end -}}
{{- $rules := dict "none" (list "^$" "takes no value") "optional" (list "" "") "text" (list "(?s)." "needs a value") "list" (list "(?s)." "needs a value") "pair" (list "^[^=\\s]+=" "needs a value of the form NAME=VALUE") "integer" (list "^[-+]?(\\d+|0[xX][[:xdigit:]]+)$" "needs a whole number, without a unit") "number" (list "^[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?$" "needs a number, without a unit") -}}
{{- $given := dict -}}
{{- $errors := list -}}
{{- range include "setkeeper.parseOptions" (list (rest $words) $table) | fromJsonArray -}}
{{- $row := get $table .name | default list -}}
{{- $flag := print "--" .name -}}
{{- if .error -}}
{{- $errors = append $errors .error -}}
{{- else if not $row -}}
{{- $nearest := include "setkeeper.nearestOption" (list .name $table $server) -}}
{{- if or $nearest (not (regexMatch "enterprise|percona" $image)) }}
Warning: {{ $server }} does not start with an option that it lacks, and {{ quote $flag }} in {{ $place }} is not known.{{ with $nearest }} Did you mean --{{ . }}?{{ end }}
{{- end -}}
{{- else -}}
{{- $kind := index $row 1 -}}
{{- $head := splitList "=" .value | first -}}
{{- $key := eq $kind "pair" | ternary (print .name " " $head) .name -}}
{{- $removal := get $table (print .name "=" $head) | default $row -}}
{{- $removed := index $removal 4 -}}
{{- if and (ne $removed "-") (semverCompare (print ">=" $removed) ($version | default "4.4")) -}}
{{- $errors = append $errors (printf "MongoDB %s and later refuse --%s: %s. Remove it" $removed (first $removal) (last $removal)) -}}
{{- else if not (has (index $row 2) (list "both" $server)) -}}
{{- $errors = append $errors (printf "Only %s has %s. Remove it" (index $row 2) $flag) -}}
{{- else if not (or (regexMatch (get $rules $kind | first) .value) (and (ne $kind "none") (contains "$(" .value))) -}}
{{- $errors = append $errors (printf "%s %s. Correct it" $flag (get $rules $kind | last)) -}}
{{- else if and (hasKey $given $key) (ne $kind "list") -}}
{{- $remedy := get (dict "replSet" "The value replicaSet names the set. Remove it" "port" "The port is always 27017. Remove it") .name -}}
{{- $errors = append $errors (printf "--%s is given twice, counting the chart's own options. %s" $key ($remedy | default "Remove it")) -}}
{{- else if eq (index $row 5) "exits" -}}
{{- $errors = append $errors (printf "With %s, %s exits at once, so the container keeps restarting. Remove it" $flag $server) -}}
{{- else if and (eq (index $row 5) "layout") ($.Values.backup).secret -}}
{{- $errors = append $errors (printf "Backups can't open the files of a mongod with %s. Disable backups, or remove it before the members have data" $flag) -}}
{{- else if and (ne $removed "-") (not $version) }}
Warning: MongoDB {{ $removed }} and later refuse --{{ first $removal }} in {{ $place }}: {{ last $removal }}.
{{- else if and $version (ne (index $row 3) "-") (semverCompare (print "<" (index $row 3)) $version) }}
Warning: {{ $server }} does not start with an option that it lacks, and {{ $flag }} in {{ $place }} is known only from MongoDB {{ index $row 3 }} on.
{{- end -}}
{{- $_ := set $given $key .value -}}
{{- end -}}
{{- end -}}
{{- $mayHaveMore := or (hasKey $given "config") (regexMatch " \\$\\(" (join " " $words)) -}}
{{- range $name, $_ := $given -}}
{{- $effect := regexSplit "[:,]" (index (get $table (splitList " " $name | first)) 5) -1 -}}
{{- $found := list -}}
{{- range rest $effect }}{{ if hasKey $given . }}{{ $found = append $found . }}{{ end }}{{ end -}}
{{- if and (eq (first $effect) "not") $found -}}
{{- $errors = append $errors (printf "--%s is refused together with --%s, counting the chart's own options. Remove it" $name (first $found)) -}}
{{- else if and (eq (first $effect) "needs") (not $found) (not $mayHaveMore) -}}
{{- $errors = append $errors (printf "--%s needs a key file. Remove it, and enable authentication with the values under auth" $name) -}}
{{- end -}}
{{- end -}}
{{- $port := get $given "port" | default (or (hasKey $given "shardsvr") (hasKey $given "configsvr") | ternary "" "27017") -}}
{{- if and (ne $port "27017") (not (contains "$(" $port)) (or $port (not $mayHaveMore)) -}}
{{- $errors = append $errors (ternary "The Services, the probes and the sidecar use port 27017. Remove --port" "--shardsvr and --configsvr change the port, but the Services, the probes and the sidecar use 27017. Add --port=27017" (hasKey $given "port")) -}}
{{- end -}}
{{- if not (regexMatch "^/data/db(/|$)|\\$\\(" (get $given "dbpath" | default "/data/db")) -}}
{{- $errors = append $errors "--dbpath is not on the volume at /data/db, so the data would be lost with the pod. Remove it" -}}
{{- end -}}
{{- with ((.Values.mongod.resources).limits).memory -}}
{{- $limit := float64 . | default (include "setkeeper.bytes" . | float64) -}}
{{- if and $limit (ge (get $given "wiredTigerCacheSizeGB" | float64 | mulf 1073741824) $limit) -}}
{{- $errors = append $errors (printf "--wiredTigerCacheSizeGB is not below the memory limit of %v, so mongod would be killed as its cache fills. Remove it, and mongod sizes the cache by the limit; or raise %sresources.limits.memory" . (($.Part).values | default "mongod.")) -}}
{{- end -}}
{{- end -}}
{{- if hasKey $given "bind_ip" }}
Warning: --bind_ip in {{ $place }} has no effect beside the chart's --bind_ip_all. To restrict clients, use networkPolicy.
{{- end -}}
{{- with $errors }}{{ fail (printf "%s would not work with these %s:\n  %s" $server $place (uniq . | join "\n  ")) }}{{ end -}}
{{- end -}}
{{- end }}

{{/* The options in a list of arguments, as JSON: each with `name` and `value`, and perhaps `error`. Takes the list and the table. */}}
{{- define "setkeeper.parseOptions" -}}
{{- $table := last . -}}
{{- $options := list -}}
{{- $last := dict -}}
{{- range first . -}}
{{- $name := regexFind "^[^=\\s]*" . | trimPrefix "-" | trimPrefix "-" -}}
{{- if regexMatch "^-(f|f[/.].*|h)$" . }}{{ $name = eq . "-h" | ternary "help" "config" }}{{ end -}}
{{- $isOption := and (hasPrefix "-" .) (or (hasPrefix "--" .) (hasKey $table $name) (not $last.isOpen)) -}}
{{- if or (regexMatch "^(--?v+|--?verbose(=.*)?|--)$" .) (and (not $last.isOpen) (regexMatch "^(v+|run)$|^[^=\\s]*\\$\\(" .)) -}}
{{- $last = dict -}}
{{- else if $isOption -}}
{{- $value := regexReplaceAll "^-f([/.])|^[^=]*=?" . "${1}" -}}
{{- $isSwitch := eq (index (get $table $name | default (list "" "")) 1) "none" -}}
{{- $last = dict "name" $name "value" $value "isOpen" (not (or $isSwitch $value (contains "=" .))) -}}
{{- $inValue := regexFind " --\\w+" $value | trimPrefix " --" -}}
{{- if or (regexMatch "^[^=]*\\s" .) (hasKey $table $inValue) -}}
{{- $_ := set $last "error" (printf "%q is one argument. Write each option and each value as an item of its own" (print "--" $name " …")) -}}
{{- end -}}
{{- $options = append $options $last -}}
{{- else if $last.isOpen -}}
{{- $_ := set $last "value" . -}}
{{- $_ := set $last "isOpen" false -}}
{{- else if and (hasKey $table ($last.name | default "")) (not $last.error) -}}
{{- $options = append $options (dict "name" "" "error" (printf "The word after --%s%s is no option. Remove it, or write it with two dashes" $last.name (empty $last.value | ternary "" " and its value"))) -}}
{{- end -}}
{{- end -}}
{{- toJson $options -}}
{{- end }}

{{/* The option that differs from a name in one place, or begins with it; empty if none does. Takes the name, the table and the server. */}}
{{- define "setkeeper.nearestOption" -}}
{{- $typed := regexReplaceAll "[^a-z0-9]" (first . | lower) "" -}}
{{- $patterns := list -}}
{{- range $at := until (len $typed | add1 | int) -}}
{{- $patterns = append $patterns (print (substr 0 $at $typed) ".?" (substr (min (add1 $at) (len $typed) | int) -1 $typed) "$|" (substr 0 $at $typed) "." (substr $at -1 $typed) "$") -}}
{{- if lt (add1 $at) (len $typed) }}{{ $patterns = append $patterns (print (substr 0 $at $typed) ".." (substr (add $at 2 | int) -1 $typed) "$") }}{{ end -}}
{{- end -}}
{{- $nearest := "" -}}
{{- range $pattern := list (print $typed "$") (join "|" $patterns) (gt (len $typed) 3 | ternary $typed "$") -}}
{{- range $name, $row := index $ 1 -}}
{{- if and (not $nearest) (eq (index $row 4) "-") (has (index $row 2) (list "both" (last $))) (regexMatch (print "^(" $pattern ")") (lower $name | replace "_" "")) }}{{ $nearest = $name }}{{ end -}}
{{- end -}}
{{- end -}}
{{- $nearest -}}
{{- end }}
