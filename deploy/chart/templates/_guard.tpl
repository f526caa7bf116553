{{/*
Stops an installation or an upgrade that would undo a change of the running set, before Helm changes anything.

Helm 3 writes every field of the manifest back, and so does Helm 4 with --force-conflicts. So the chart compares three things:
the values, the values that Helm applied last, and the StatefulSet. A value that differs from the StatefulSet is an order only
if it is new. If the StatefulSet lacks the applied values, only the fields that Helm still manages may change.

Each check prints lines of the form `PROBLEM|VALUES TO WRITE`. The value `confirm` names the generation of the release's
StatefulSets, so it works once, also with --reuse-values.
*/}}
{{- define "setkeeper.guard" -}}
{{- include "setkeeper.observe" . -}}
{{- include "setkeeper.divide" . -}}
{{- if .Live.hasCluster -}}
{{- include "setkeeper.requireNoBitnami" . -}}
{{- include "setkeeper.requireSameKind" . -}}
{{- if .Parts -}}
{{- range list "Removed" "FormerShards" "FreshShards" }}{{ include (print "setkeeper.require" .) $ }}{{ end -}}
{{- include "setkeeper.forEach" (list . "setkeeper.requireCovered") -}}
{{- end -}}
{{- $running := list -}}
{{- range .Parts | default (list .) -}}
{{- if .Live.set }}{{ $running = append $running . }}{{ else }}{{ include "setkeeper.checkRemains" . }}{{ end -}}
{{- end -}}
{{- with .Undecided }}{{ fail . }}{{ end -}}
{{- with $running }}{{ include "setkeeper.compare" . }}{{ end -}}
{{- else -}}
{{- include "setkeeper.checkArgo" . -}}
{{- with .Undecided }}{{ fail . }}{{ end -}}
{{- end -}}
{{- include "setkeeper.requireEffect" . -}}
{{- end }}

{{/* Runs the checks. Takes the contexts whose StatefulSets exist. A problem of several parts appears once, after their names. */}}
{{- define "setkeeper.compare" -}}
{{- $first := first . -}}
{{- $name := include "setkeeper.sharedName" $first -}}
{{- $generation := 0 -}}
{{- range . }}{{ $generation = add $generation (.Live.set.metadata.generation | default 1) }}{{ end -}}
{{- $token := printf "%s/%v" ($first.Live.set.metadata.uid | default $name | trunc 8) $generation -}}
{{- if $first.Part }}{{ $token = print $token "/" $first.Release.Revision }}{{ end -}}
{{- $checks := list "Replicas" "Image" "Order" "Lockstep" "Drain" "Tls" "Issuer" "Login" "Users" "External" "MemberNames" "Repositories" -}}
{{- if eq ($first.Values.confirm | default "") $token }}{{ $checks = list }}{{ end -}}
{{- $lines := list -}}
{{- $places := dict -}}
{{- $isConfirmable := false -}}
{{- range $context := . -}}
{{- range $check := append $checks "Storage" -}}
{{- range include (print "setkeeper.check" $check) $context | trim | splitList "\n" | compact -}}
{{- $lines = append $lines . | uniq -}}
{{- $_ := set $places . (append (get $places . | default list) (include "setkeeper.name" $context)) -}}
{{- $isConfirmable = or $isConfirmable (ne $check "Storage") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if $lines -}}
{{- $message := printf "the values don't fit the %s %s/%s, so nothing was changed.\n" (empty $first.Part | ternary "StatefulSet" "cluster") $first.Release.Namespace $name -}}
{{- range $lines -}}
{{- $place := eq (len (get $places .)) (len $) | ternary "" (print (get $places . | join ", ") ": ") -}}
{{- $message = print $message "\n" $place (replace "|" "\n  To keep that, set " .) -}}
{{- end -}}
{{- if $isConfirmable }}{{ $message = printf "%s\n\nTo apply the values anyway, set confirm=%s" $message $token }}{{ end -}}
{{- if not $first.Chart.IsRoot }}{{ $message = printf "%s\nThese values are below %s in those of the parent chart" $message $first.Chart.Name }}{{ end -}}
{{- fail $message -}}
{{- end -}}
{{- end }}

{{/* Before 1.22, Kubernetes does not record who has scaled. A higher value than before must not remove members. */}}
{{- define "setkeeper.checkReplicas" -}}
{{- $wanted := include "setkeeper.replicas" . | int -}}
{{- $live := int .Live.set.spec.replicas -}}
{{- $isHelms := and (hasKey .Live.helm "f:replicas") (semverCompare ">=1.22.0-0" .Capabilities.KubeVersion.Version) -}}
{{- $isUnknown := and (ne $wanted $live) (not .Live.applied) (not $isHelms) -}}
{{- $isMistaken := and .Live.applied.replicas (lt (int .Live.applied.replicas) $wanted) (lt $wanted $live) -}}
{{- if or $isUnknown $isMistaken -}}
The set was scaled to {{ $live }}, and the values say {{ $wanted }}.|{{ (.Part).values | default "" }}replicas={{ $live | default "null" }}
{{ end -}}
{{- end }}

{{/* An older release may not open the data. That is safe only while the first pod, which is replaced last, still runs it. */}}
{{- define "setkeeper.checkImage" -}}
{{- $wanted := include "setkeeper.image" . -}}
{{- $live := .Live.mongod.image | default $wanted -}}
{{- if ne $wanted $live -}}
{{- $isHelms := hasKey (dig "f:template" "f:spec" "f:containers" (printf `k:{"name":%q}` (include "setkeeper.container" .)) dict .Live.helm) "f:image" -}}
{{- $isStale := empty .Live.applied | ternary (not $isHelms) (eq $wanted (toString .Live.applied.image)) -}}
{{- $from := include "setkeeper.release" $live -}}
{{- $to := include "setkeeper.release" $wanted -}}
{{- $isOlder := false -}}
{{- /* A tag that moves counts as the newest release that it can stand for. */ -}}
{{- if regexMatch "(^|/)mongo(:latest)?$" $live }}{{ $from = "99" }}{{ end -}}
{{- if and $from $to }}{{ $isOlder = semverCompare (print "<" (regexReplaceAll "^[0-9]+$" $from "${0}.99")) (regexReplaceAll "^[0-9]+$" $to "${0}.99") }}{{ end -}}
{{- if $isOlder -}}
{{- range dig "spec" "containers" list (lookup "v1" "Pod" .Release.Namespace (print .Live.set.metadata.name "-0")) -}}
{{- if and (eq .name "mongo") (eq (include "setkeeper.release" .image) $to) }}{{ $isOlder = false }}{{ end -}}
{{- end -}}
{{- end -}}
{{- if or $isStale $isOlder -}}
mongod runs {{ $live }}, and the values say {{ $wanted }}{{ if $isOlder }}, which may not open the data{{ end }}.|mongod.image={{ $live }}
{{ end -}}
{{- end -}}
{{- end }}

{{/* Members whose modes are more than one step apart can't talk to each other. A single member may skip steps towards TLS. */}}
{{- define "setkeeper.checkTls" -}}
{{- $wanted := include "setkeeper.wantedTls" . | fromJson -}}
{{- $live := include "setkeeper.liveTls" . | fromJson -}}
{{- if not (deepEqual $wanted $live) -}}
{{- $isHelms := hasKey (dig "f:template" "f:spec" "f:containers" (printf `k:{"name":%q}` (include "setkeeper.container" .)) dict .Live.helm) "f:command" -}}
{{- $isStale := empty .Live.applied | ternary (not $isHelms) (not (deepEqual .Live.applied.tls $live)) -}}
{{- $ranks := dict "disabled" 0 "allowTLS" 1 "preferTLS" 2 "requireTLS" 3 -}}
{{- $steps := sub (get $ranks $wanted.mode) (get $ranks $live.mode) -}}
{{- $skips := or (lt $steps -1) (and (gt $steps 1) (or (include "setkeeper.role" .) (gt (int .Live.set.spec.replicas) 1))) -}}
{{- if or $isStale $skips -}}
{{- $values := list -}}
{{- range $field := list "secret" "mode" "certificate" "ca" -}}
{{- if and $live.secret (ne (get $live $field) (get $wanted $field | default (get $.Values.tls $field) | toString)) -}}
{{- $values = append $values (printf "tls.%s=%s" $field (get $live $field)) -}}
{{- end -}}
{{- end -}}
{{- if not $live.secret }}{{ $values = list `tls.secret=""` }}{{ end -}}
{{- $hasOption := not (empty (include "setkeeper.anyClient" .)) -}}
{{- if and (not $live.secret) (include "setkeeper.certificateSource" .) -}}
{{- $values = list "tls.generate=false" "and no value for cert-manager" -}}
{{- else if and $hasOption (not $live.anyClient) (not (has "--tlsAllowConnectionsWithoutCertificates" (.Values.mongod.args | default list))) -}}
{{- $values = append $values "tls.clientsWithoutCertificates=false" -}}
{{- else if ne $hasOption ($live.anyClient | default false) -}}
{{- $values = append $values (printf "mongod.args %s --tlsAllowConnectionsWithoutCertificates" (ternary "without" "with" $hasOption)) -}}
{{- end -}}
{{- if eq $live.mode $wanted.mode -}}
The settings of TLS were changed outside Helm.
{{- else -}}
The TLS mode is {{ $live.mode }}, and the values say {{ $wanted.mode }}.
{{- if $skips }} A running set takes one step at a time: disabled, allowTLS, preferTLS, requireTLS.{{ end }}
{{- end -}}
|{{ join ", " $values }}
{{ end -}}
{{- end -}}
{{- end }}

{{/* Kubernetes would refuse the StatefulSet, after Helm has changed the other objects. */}}
{{- define "setkeeper.checkStorage" -}}
{{- range .Live.set.spec.volumeClaimTemplates -}}
{{- if eq .metadata.name "mongo-persistent-storage" -}}
{{- $size := .spec.resources.requests.storage -}}
{{- $class := .spec.storageClassName | default "" -}}
{{- if ne (include "setkeeper.bytes" $size) (include "setkeeper.bytes" $.Values.storage.size) -}}
The volumes have {{ $size }}, and the values say {{ $.Values.storage.size }}. Only setkeeper resize can change the size.|{{ ($.Part).values | default "" }}storage.size={{ $size }}
{{ end -}}
{{- if ne $class ($.Values.storage.className | default "") -}}
The volumes have the class {{ quote $class }}, and the values say {{ quote $.Values.storage.className }}. Only setkeeper resize can change the class.|{{ ($.Part).values | default "" }}storage.className={{ $class | default `""` }}
{{ end -}}
{{- end -}}
{{- end -}}
{{- end }}
