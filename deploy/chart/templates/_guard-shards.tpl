{{/* The checks of "setkeeper.guard" for shards that come and go. Each stops by itself. */}}

{{/* The `uid` and the `state` of each shard's StatefulSet, as JSON; empty if no coordinator has reported them. */}}
{{- define "setkeeper.shardReport" -}}
{{- $lease := lookup "coordination.k8s.io/v1" "Lease" .Release.Namespace (print (include "setkeeper.sharedName" .) "-config-setkeeper") -}}
{{- dig "metadata" "annotations" "setkeeper.io/shards" "" $lease -}}
{{- end }}

{{/*
Stops if Helm would delete a shard that may have data. It may go if the coordinator reports that it has removed this very
StatefulSet. One that has never joined is `outside` once it has the order to drain, and a person may confirm that it is empty.
*/}}
{{- define "setkeeper.requireRemoved" -}}
{{- $namespace := .Release.Namespace -}}
{{- $prefix := print (include "setkeeper.name" .) "-shard-" -}}
{{- $wanted := include "setkeeper.shardNames" . | fromJsonArray -}}
{{- $token := print "empty-shards/" .Release.Revision -}}
{{- range .Live.sets -}}
{{- $name := .metadata.name -}}
{{- if and (hasPrefix $prefix $name) (not (has $name $wanted)) (include "setkeeper.isOfRelease" (list $ .)) -}}
{{- $entry := include "setkeeper.shardReport" $ | default "{}" | fromJson | dig $name dict -}}
{{- $state := eq (get $entry "uid") (toString .metadata.uid) | ternary (get $entry "state") "unknown" -}}
{{- if and (eq $state "outside") (eq (dig "metadata" "annotations" "setkeeper.io/drain" "" .) "true") -}}
{{- if ne ($.Values.confirm | default "") $token -}}
{{- fail (printf "the values lack %s/%s. It is not a shard, but nothing shows that its data was moved to other shards. If it has never joined, set confirm=%s. Its PVCs are kept" $namespace $name $token) -}}
{{- end -}}
{{- else if ne $state "removed" -}}
{{- fail (printf "the values lack the shard %s/%s, whose state is %s, so nothing was changed. Keep it in sharding.shards and out of sharding.omit until it is removed. To drain it, add %s to sharding.drain, or run setkeeper drain shard -n %[1]s %[2]s" $namespace $name $state (trimPrefix $prefix $name)) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- range .Live.applied.shards -}}
{{- if and (not (has . $wanted)) (lookup "v1" "ConfigMap" $namespace (print . "-resize")) -}}
{{- fail (printf "the values lack the shard %s/%s, whose StatefulSet setkeeper resize is replacing. Wait for it to finish, and drain the shard" $namespace .) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Stops if a release that is installed again lacks a shard whose claims are left. */}}
{{- define "setkeeper.requireFormerShards" -}}
{{- if not .Live.set -}}
{{- $prefix := printf "mongo-persistent-storage-%s-shard-" (include "setkeeper.name" .) -}}
{{- $running := list -}}
{{- range .Live.sets }}{{ $running = append $running (printf "mongo-persistent-storage-%s-0" .metadata.name) }}{{ end -}}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items -}}
{{- $number := trimPrefix $prefix .metadata.name | trimSuffix "-0" | atoi -}}
{{- if and (eq .metadata.name (printf "%s%d-0" $prefix $number)) (ge $number (int $.Values.sharding.shards)) (not (has .metadata.name $running)) -}}
{{- fail (printf "the PVC %s/%s belongs to a shard that the values lack. Set sharding.shards to %d or more. If that shard was removed, also add %d to sharding.omit" $.Release.Namespace .metadata.name (add1 $number) $number) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Stops if a further shard would get what a removed one has left. Its files keep their identity, so it could not join. */}}
{{- define "setkeeper.requireFreshShards" -}}
{{- with $former := .Live.applied.shards -}}
{{- range $.Parts -}}
{{- $name := include "setkeeper.name" . -}}
{{- if and (eq .Part.role "shard") (not .Live.set) (not (has $name $former)) -}}
{{- $token := print "former-shards/" .Release.Revision -}}
{{- $isLeft := or (include "setkeeper.firstClaim" (list . $name)) (lookup "v1" "ConfigMap" .Release.Namespace (include "setkeeper.account" .)) -}}
{{- if and $isLeft (ne (.Values.confirm | default "") $token) -}}
{{- fail (printf "the PVCs or the state ConfigMap of a former shard %s/%s are left, and a removed shard can't join again. If it was removed, add %s to sharding.omit, or delete its PVCs and the ConfigMap %[2]s-setkeeper. If setkeeper status still lists it, set confirm=%[4]s" .Release.Namespace $name (trimPrefix "-shard-" .Part.suffix) $token) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Stops if the certificate lacks the names of a new part. */}}
{{- define "setkeeper.requireCovered" -}}
{{- $secret := include "setkeeper.tlsSecret" . -}}
{{- $source := include "setkeeper.certificateSource" . -}}
{{- if and $secret (not .Live.set) (ne $source "cert-manager") (not (has "--tlsAllowInvalidHostnames" (.Values.mongod.args | default list))) -}}
{{- $certificate := include "setkeeper.liveCertificate" . -}}
{{- $domain := printf ".%s.%s.svc.%s" (include "setkeeper.name" .) .Release.Namespace .Values.clusterDomain -}}
{{- if and $certificate (not (contains $domain $certificate)) -}}
{{- $remedy := printf "Run setkeeper rotate certificates -n %s cluster/%s first, and add at most 16 shards at a time" .Release.Namespace (include "setkeeper.sharedName" .) -}}
{{- if not .Live.peer }}{{ $remedy = "If nothing else uses the Secret, delete it, and the chart recreates it" }}{{ end -}}
{{- if not $source }}{{ $remedy = "Add that name to it first" }}{{ end -}}
{{- fail (printf "the certificate in the Secret %s/%s does not cover *%s. %s" .Release.Namespace $secret $domain $remedy) -}}
{{- end -}}
{{- end -}}
{{- end }}
