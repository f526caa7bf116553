{{/*
"true" under `helm template`. Helm then uses its own list of API versions, which has no kinds. No supported Kubernetes serves
this version, and a sandbox serves it with its kinds.
*/}}
{{- define "setkeeper.isTemplate" -}}
{{- $versions := .Capabilities.APIVersions -}}
{{- if and ($versions.Has "apps/v1beta1") (not ($versions.Has "apps/v1beta1/StatefulSet")) }}true{{ end -}}
{{- end }}

{{/*
Reads the cluster once, and applies the defaults that depend on it. A template calls this before it reads those values. .Live has:

  hasCluster  false under `helm template`, and in a dry run on the client
  sets        the StatefulSets of the namespace
  set         that of this release or part; empty if it does not exist. For a whole cluster, that of the config servers
  mongod      the container of mongod or mongos in it
  peer        mongod's container in some set of the same cluster
  applied     what the values said when Helm last wrote it; empty if another version of the chart did, or another tool
  helm        the fields of its spec that Helm has set, and nobody has changed since
*/}}
{{- define "setkeeper.observe" -}}
{{- if not (hasKey . "Live") -}}
{{- if not (or .Part (include "setkeeper.isTemplate" .)) }}{{ $_ := set . "StatefulSets" (lookup "apps/v1" "StatefulSet" .Release.Namespace "") }}{{ end -}}
{{- $list := .StatefulSets | default dict -}}
{{- $live := dict "hasCluster" (not (empty $list)) "sets" ($list.items | default list) "set" dict "mongod" dict "peer" dict "helm" dict -}}
{{- $name := include "setkeeper.name" . -}}
{{- if and (include "setkeeper.isCluster" .) (not .Part) }}{{ $name = print $name "-config" }}{{ end -}}
{{- range $live.sets -}}
{{- if eq .metadata.name $name }}{{ $_ := set $live "set" . }}{{ end -}}
{{- if and $.Part (not $live.peer) (eq (dig "metadata" "labels" "setkeeper.io/cluster" "" .) (include "setkeeper.sharedName" $)) -}}
{{- range .spec.template.spec.containers }}{{ if eq .name "mongo" }}{{ $_ := set $live "peer" . }}{{ end }}{{ end -}}
{{- end -}}
{{- end -}}
{{- range dig "spec" "template" "spec" "containers" list $live.set -}}
{{- if eq .name (include "setkeeper.container" $) }}{{ $_ := set $live "mongod" . }}{{ end -}}
{{- end -}}
{{- $_ := set $live "applied" (dig "metadata" "annotations" "chart.setkeeper.io/applied-values" "{}" $live.set | fromJson) -}}
{{- range dig "metadata" "managedFields" list $live.set -}}
{{- if hasKey (dig "fieldsV1" "f:metadata" "f:annotations" dict .) "f:meta.helm.sh/release-name" -}}
{{- $_ := merge $live.helm (dig "fieldsV1" "f:spec" dict . | deepCopy) -}}
{{- end -}}
{{- end -}}
{{- $_ := set . "Live" $live -}}
{{- if not .Part }}{{ include "setkeeper.applyDefaults" . }}{{ end -}}
{{- end -}}
{{- end }}

{{/*
The annotation from which the next upgrade learns which values have changed. An empty `replicas` leaves the former number in
it, so that number counts as unchanged when it comes back.
*/}}
{{- define "setkeeper.appliedValues" -}}
{{- include "setkeeper.observe" . -}}
{{- if .Live.hasCluster -}}
{{- $applied := dict "chart" .Chart.Name "image" (include "setkeeper.image" .) "tls" (include "setkeeper.wantedTls" . | fromJson) -}}
{{- $_ := set $applied "replicas" (.Values.replicas | default .Live.applied.replicas | default (include "setkeeper.replicas" .) | int) -}}
{{- with include "setkeeper.repositories" . }}{{ $_ := set $applied "repositories" . }}{{ end -}}
{{- if .HasDefaultUser }}{{ $_ := set $applied "defaultUser" true }}{{ end -}}
{{- $_ := merge $applied (include "setkeeper.appliedAccess" . | fromJson) -}}
{{- if eq (include "setkeeper.role" .) "config" }}{{ $_ := set $applied "shards" (include "setkeeper.shardNames" . | fromJsonArray) }}{{ end -}}
{{- with include "setkeeper.before" (list . $applied) }}{{ $_ := set $applied "before" (fromJson .) }}{{ end -}}
chart.setkeeper.io/applied-values: {{ toJson $applied | quote }}
{{- end -}}
{{- end }}

{{/*
What clients could rely on before this upgrade, as JSON; empty if it changes none of that. A rollback may return to it. An upgrade
that has failed counts as a part of the next one. Takes the root and the new applied values.
*/}}
{{- define "setkeeper.before" -}}
{{- $release := (first .).Release -}}
{{- with $before := (first .).Live.applied -}}
{{- if .before -}}
{{- $record := lookup "v1" "Secret" $release.Namespace (printf "sh.helm.release.v1.%s.v%d" $release.Name (sub $release.Revision 1)) -}}
{{- if eq (dig "metadata" "labels" "status" "" $record) "failed" }}{{ $before = .before }}{{ end -}}
{{- end -}}
{{- $both := list -}}
{{- range list $before (last $) }}{{ $both = append $both (pick . "setkeeper.io/users" "setkeeper.io/external" "names.setkeeper.io/members" "issuer" "tls" | toJson) }}{{ end -}}
{{- if ne (first $both) (last $both) }}{{ first $both }}{{ end -}}
{{- end -}}
{{- end }}

{{/* The number of pods. A set keeps the one that it has, whoever has scaled it, until the value changes. */}}
{{- define "setkeeper.replicas" -}}
{{- include "setkeeper.observe" . -}}
{{- if and .Live.set (has (int .Values.replicas) (list 0 (int .Live.applied.replicas))) -}}
{{ .Live.set.spec.replicas }}
{{- else -}}
{{ .Values.replicas | default (eq (include "setkeeper.role" .) "router" | ternary 2 3) }}
{{- end -}}
{{- end }}

{{/* The image of a new set. */}}
{{- define "setkeeper.newImage" }}docker.io/library/mongo:8.0.40{{ end }}

{{/*
mongod's image. Only a set that is known to be new gets a pinned release. Without the cluster and `secureDefaults`, the
manifests may be for a set that runs a later one, so they have the image of deploy/manifests.
*/}}
{{- define "setkeeper.image" -}}
{{- include "setkeeper.observe" . -}}
{{ .Values.mongod.image | default .Live.mongod.image | default .Live.peer.image | default (ternary (include "setkeeper.newImage" .) "mongo" (or .Live.hasCluster (eq (toString .Values.secureDefaults) "true"))) }}
{{- end }}

{{/* The use of TLS that the values ask for, and the one that the StatefulSet has. Both have the same form, as JSON. */}}
{{- define "setkeeper.wantedTls" -}}
{{- $tls := dict "mode" "disabled" -}}
{{- if include "setkeeper.tlsSecret" . -}}
{{- $tls = pick .Values.tls "certificate" "ca" | merge (dict "secret" (include "setkeeper.tlsSecret" .) "mode" (include "setkeeper.tlsMode" .)) -}}
{{- $_ := set $tls "anyClient" (not (empty (include "setkeeper.anyClient" .))) -}}
{{- end -}}
{{ toJson $tls }}
{{- end }}
{{- define "setkeeper.liveTls" -}}
{{- $tls := dict "mode" "disabled" -}}
{{- $words := concat (.Live.mongod.command | default list) (.Live.mongod.args | default list) -}}
{{- range $field, $option := dict "mode" "--tlsMode" "certificate" "--tlsCertificateKeyFile" "ca" "--tlsCAFile" -}}
{{- with regexFind (printf "%s[ =][^ ]+" $option) (join " " $words) -}}
{{- $_ := set $tls $field (regexReplaceAll "^[^ =]+[ =](/etc/mongod/tls/)?" . "") -}}
{{- end -}}
{{- end -}}
{{- if ne $tls.mode "disabled" -}}
{{- $_ := set $tls "anyClient" (has "--tlsAllowConnectionsWithoutCertificates" $words) -}}
{{- range .Live.set.spec.template.spec.volumes -}}
{{- if eq .name "tls" }}{{ with include "setkeeper.secretOfVolume" . }}{{ $_ := set $tls "secret" . }}{{ end }}{{ end -}}
{{- end -}}
{{- end -}}
{{ toJson $tls }}
{{- end }}

{{/* "true" if Helm applies on the server, and the number of pods has another manager, too. A change is then a conflict. */}}
{{- define "setkeeper.wouldConflict" -}}
{{- include "setkeeper.observe" . -}}
{{- $kinds := list -}}
{{- range dig "metadata" "managedFields" list .Live.set -}}
{{- if hasKey (dig "fieldsV1" "f:metadata" "f:annotations" dict .) "f:meta.helm.sh/release-name" -}}
{{- $kinds = append $kinds .operation -}}
{{- else if hasKey (dig "fieldsV1" "f:spec" dict .) "f:replicas" -}}
{{- $kinds = append $kinds "scaled" -}}
{{- end -}}
{{- end -}}
{{- if and (has "Apply" $kinds) (has "scaled" $kinds) (eq (include "setkeeper.replicas" . | int) (int .Live.set.spec.replicas)) }}true{{ end -}}
{{- end }}

{{/* The release in an image's tag, such as 8.0 or 8; empty if the tag has none. */}}
{{- define "setkeeper.release" -}}
{{- regexReplaceAll "@.*$" . "" | regexFind ":v?[0-9]{1,2}([.][0-9]{1,2})?([.-][^/]*)?$" | regexFind "[0-9]+([.][0-9]+)?" -}}
{{- end }}

{{/* A quantity in bytes. The API server rewrites a size such as 0.5Gi. */}}
{{- define "setkeeper.bytes" -}}
{{- $text := toString . -}}
{{- if kindIs "float64" . }}{{ $text = printf "%.0f" . }}{{ end -}}
{{- $number := regexFind "^[0-9.]+" $text -}}
{{- $units := dict "m" 1e-3 "k" 1e3 "K" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "E" 1e18 -}}
{{- $factor := 1.0 -}}
{{- range list "Ki" "Mi" "Gi" "Ti" "Pi" "Ei" }}{{ $factor = mulf $factor 1024 }}{{ $_ := set $units . $factor }}{{ end -}}
{{- mulf $number (get $units (trimPrefix $number $text) | default 1) | printf "%.0f" -}}
{{- end }}
