{{/* The checks of "setkeeper.guard" for a sharded cluster. Those named `require…` stop by themselves. */}}

{{/* Stops at values that can't give a working cluster. */}}
{{- define "setkeeper.requireShardable" -}}
{{- $sharding := .Values.sharding -}}
{{- if $sharding.converted -}}
{{- fail "sharding.converted makes the release one shard, and sharding.shards a whole cluster. Remove one of them. A converted set gets further shards with setkeeper add shard" -}}
{{- end -}}
{{- if gt (len (include "setkeeper.name" .)) 42 -}}
{{- fail (printf "the name %s is too long for the parts of a sharded cluster. Set fullnameOverride to one of at most 42 characters" (include "setkeeper.name" .)) -}}
{{- end -}}
{{- if ne .Values.replicaSet "rs0" -}}
{{- fail "each replica set of a sharded cluster has the name of its StatefulSet. Remove the value replicaSet" -}}
{{- end -}}
{{- $leaving := concat (toStrings $sharding.drain) (toStrings $sharding.omit) | uniq -}}
{{- range $value := list "drain" "omit" -}}
{{- range get $sharding $value | toStrings | compact -}}
{{- if ge (int .) (int $sharding.shards) -}}
{{- fail (printf "sharding.%s has the number %s, and the shards are 0 to %d. Take it out; --set-json 'sharding.%[1]s=[]' empties the list" $value . (sub $sharding.shards 1)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if ge (len $leaving) (int $sharding.shards) -}}
{{- fail "sharding.drain and sharding.omit leave no shard for the data. Keep one, or raise sharding.shards" -}}
{{- end -}}
{{- end }}

{{/*
Stops if a replica set would take the place of a cluster, or a cluster that of a replica set or of another cluster. Helm would
delete the StatefulSets, and create empty ones. After an uninstall, the claims show what the release was.
*/}}
{{- define "setkeeper.requireSameKind" -}}
{{- $name := include "setkeeper.name" . -}}
{{- $namespace := .Release.Namespace -}}
{{- range .Live.sets -}}
{{- if include "setkeeper.isOfRelease" (list $ .) -}}
{{- $cluster := dig "metadata" "labels" "setkeeper.io/cluster" "" . -}}
{{- $isPart := and $cluster (ne $cluster .metadata.name) -}}
{{- if and $.Parts (not $isPart) -}}
{{- fail (printf "with sharding.shards, Helm would delete the replica set %s/%s, and create an empty cluster. Set sharding.shards=0. To make the set a shard, run setkeeper shard -n %[1]s statefulset/%[2]s" $namespace .metadata.name) -}}
{{- else if and $isPart (not $.Parts) -}}
{{- fail (printf "without sharding.shards, Helm would delete the sharded cluster %s/%s, and create an empty replica set. Set sharding.shards as before. For a replica set, install another release" $namespace $cluster) -}}
{{- else if and $cluster (ne $cluster $name) -}}
{{- fail (printf "the values name the cluster %s. Helm would delete the StatefulSets of %s/%s, and create empty ones. Set fullnameOverride=%[3]s" $name $namespace $cluster) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if not .Live.set -}}
{{- $ofSet := include "setkeeper.firstClaim" (list . $name) -}}
{{- if and .Parts $ofSet -}}
{{- fail (printf "the PVC %s/%s has the data of a replica set, which a new cluster would not have. Set sharding.shards=0, or give the release another name" $namespace $ofSet) -}}
{{- else if and (not .Parts) (not (include "setkeeper.role" .)) (include "setkeeper.firstClaim" (list . (print $name "-config"))) (include "setkeeper.shardReport" .) -}}
{{- fail (printf "the PVCs of the sharded cluster %s/%s exist, and a replica set would not have its data. Set %s, or give the release another name" $namespace $name (empty $ofSet | ternary "sharding.shards as before" "sharding.converted=true")) -}}
{{- end -}}
{{- else if not .Parts -}}
{{- $isShard := and (has "--shardsvr" (.Live.mongod.command | default list)) (dig "metadata" "labels" "setkeeper.io/cluster" "" .Live.set) -}}
{{- if and $isShard (not (include "setkeeper.role" .)) (not (has "--shardsvr" (.Values.mongod.args | default list))) -}}
{{- fail (printf "the StatefulSet %s/%s has become a shard, and would restart without --shardsvr. Set sharding.converted=true" $namespace $name) -}}
{{- else if and (not $isShard) (include "setkeeper.role" .) -}}
{{- fail (printf "sharding.converted is set, and the StatefulSet %s/%s is not a shard. Run setkeeper shard -n %[1]s statefulset/%[2]s first" $namespace $name) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Helm changes all parts at once, and a router of a newer release serves no shard of an older one. Another image whose tag shows no
release counts as another release.
*/}}
{{- define "setkeeper.checkOrder" -}}
{{- if include "setkeeper.role" . -}}
{{- $wanted := include "setkeeper.image" . -}}
{{- $live := .Live.mongod.image | default $wanted -}}
{{- $to := include "setkeeper.release" $wanted -}}
{{- if and (ne $wanted $live) (not (include "setkeeper.checkImage" .)) (or (not (contains "." $to)) (ne $to (include "setkeeper.release" $live))) -}}
The cluster runs {{ $live }}, and Helm would start {{ $wanted }} out of order. Run setkeeper upgrade -n {{ .Release.Namespace }} cluster/{{ include "setkeeper.sharedName" . }} --to {{ $to | default "VERSION" }} first, and then write the value.|mongod.image={{ $live }}
{{ end -}}
{{- $isConverting := dig "metadata" "annotations" "shard.setkeeper.io/routers" "" .Live.set -}}
{{- with dig "metadata" "annotations" "setkeeper.io/cluster-hold" (and $isConverting "shard") .Live.set -}}
An operation is in progress ({{ replace "|" " " . }}), and Helm could restart pods in the wrong order. Finish it first: setkeeper status shows how.
{{ end -}}
{{- end -}}
{{- end }}

{{/* A part that is still at the step before could not talk to one that takes the next. */}}
{{- define "setkeeper.checkLockstep" -}}
{{- if and .Part (ne (dig "status" "currentRevision" "" .Live.set) (dig "status" "updateRevision" "" .Live.set)) -}}
{{- $changesTls := ne (include "setkeeper.wantedTls" . | fromJson).mode (include "setkeeper.liveTls" . | fromJson).mode -}}
{{- $changesLogin := ne (eq (include "setkeeper.loginMode" .) "transition") (has "--transitionToAuth" (.Live.mongod.command | default list)) -}}
{{- if or $changesTls $changesLogin -}}
The last rollout has not finished, and the values change the TLS or authentication mode. Wait until helm test passes.
{{ end -}}
{{- end -}}
{{- end }}

{{/* MongoDB goes on with a drain that has begun, and takes no removed shard back. */}}
{{- define "setkeeper.checkDrain" -}}
{{- if and (hasKey .Live.applied "setkeeper.io/drain") (not (.Part).drains) (dig "metadata" "annotations" "setkeeper.io/drain" "" .Live.set) -}}
The shard is leaving the cluster or has left it, and the values withdraw the drain request.|{{ trimPrefix "-shard-" .Part.suffix }} in sharding.drain
{{ end -}}
{{- end }}
