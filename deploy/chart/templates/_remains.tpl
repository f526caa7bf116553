{{/*
Stops if the StatefulSet does not exist, but the set is not new: it has another name in the release, `setkeeper resize` is
replacing it, or its claims are left from an earlier release.
*/}}
{{- define "setkeeper.checkRemains" -}}
{{- $name := include "setkeeper.name" . -}}
{{- $namespace := .Release.Namespace -}}
{{- range $set := .Live.sets -}}
{{- if and (not $.Part) (include "setkeeper.isOfRelease" (list $ $set)) -}}
{{- if ne ($.Values.confirm | default "") (print $set.metadata.name "/" $name) -}}
{{- fail (printf "the values name the StatefulSet %s. Helm would delete %s/%s, and create an empty set. To keep the set, set fullnameOverride=%[3]s. To apply the values anyway, set confirm=%[3]s/%[1]s" $name $namespace $set.metadata.name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if lookup "v1" "ConfigMap" $namespace (print $name "-resize") -}}
{{- fail (printf "setkeeper resize is replacing the StatefulSet %s/%s. Wait for it to finish, or run it again if it was interrupted" $namespace $name) -}}
{{- end -}}
{{- $claim := print "mongo-persistent-storage-" $name -}}
{{- if and (not .Values.mongod.image) (lookup "v1" "PersistentVolumeClaim" $namespace (print $claim "-0")) -}}
{{- fail (printf "the PVC %s/%s-0 has the data of an earlier set, and the chart can't see which MongoDB version wrote it. Set mongod.image to the image that this set ran" $namespace $claim) -}}
{{- end -}}
{{- if and (not .Values.replicas) (lookup "v1" "PersistentVolumeClaim" $namespace (print $claim "-3")) -}}
{{- fail (printf "the PVC %s/%s-3 belongs to an earlier set with more than three members. Set %sreplicas to the number that you want" $namespace $claim ((.Part).values | default "")) -}}
{{- end -}}
{{- end }}

{{/*
Stops the upgrade that adds this chart to a release with Bitnami's MongoDB. The chart can't see whether that subchart stays. If
it goes, Helm deletes its objects, and a standalone's PVC is one of them.
*/}}
{{- define "setkeeper.requireNoBitnami" -}}
{{- if and .Release.IsUpgrade (not .Live.mongod) -}}
{{- $namespace := .Release.Namespace -}}
{{- $objects := .Live.sets -}}
{{- if .Capabilities.APIVersions.Has "apps/v1/Deployment" }}{{ $objects = concat $objects ((lookup "apps/v1" "Deployment" $namespace "").items | default list) }}{{ end -}}
{{- $found := list -}}
{{- $steps := list -}}
{{- range concat $objects ((lookup "v1" "PersistentVolumeClaim" $namespace "").items | default list) -}}
{{- $labels := .metadata.labels | default dict -}}
{{- $annotations := .metadata.annotations | default dict -}}
{{- $isMongoDb := or (regexMatch "^mongodb(-sharded)?-[0-9]" (get $labels "helm.sh/chart")) (eq (get $labels "app.kubernetes.io/component") "mongodb") -}}
{{- if and $isMongoDb (eq (get $annotations "meta.helm.sh/release-name") $.Release.Name) (not (include "setkeeper.isOfRelease" (list $ .))) -}}
{{- $found = append $found (print .kind " " .metadata.name) -}}
{{- if and (eq .kind "PersistentVolumeClaim") (ne (get $annotations "helm.sh/resource-policy") "keep") -}}
{{- $steps = append $steps (printf "Protect the volume: kubectl annotate --overwrite -n %s pvc/%s helm.sh/resource-policy=keep" $namespace .metadata.name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $token := print "empty-set/" (include "setkeeper.name" .) -}}
{{- if and $found (not (.Values.join).seeds) (ne (.Values.confirm | default "") $token) -}}
{{- $steps = append $steps (printf "Keep that subchart until you have migrated its data (docs/deploy/migrate.md#bitnami). To start with an empty set instead, set confirm=%s" $token) -}}
{{- end -}}
{{- with $steps -}}
{{- fail (printf "the release %s/%s has Bitnami's MongoDB (%s). Without that subchart, Helm deletes these objects, and the new set does not get their data.\n- %s" $namespace $.Release.Name (join ", " $found) (join "\n- " .)) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* "true" if this chart has made a StatefulSet for this release. Takes the root and the StatefulSet. */}}
{{- define "setkeeper.isOfRelease" -}}
{{- $root := first . -}}
{{- $set := last . -}}
{{- $annotations := $set.metadata.annotations | default dict -}}
{{- $applied := get $annotations "chart.setkeeper.io/applied-values" | default "{}" | fromJson -}}
{{- $isOfOlderChart := and (not $applied) (eq $set.metadata.name $root.Release.Name) (eq (dig "spec" "template" "spec" "serviceAccountName" "" $set) (print $root.Release.Name "-setkeeper")) -}}
{{- $isOfCluster := and (not $applied) (eq (dig "metadata" "labels" "setkeeper.io/cluster" "" $set) (include "setkeeper.sharedName" $root)) -}}
{{- if and (eq (get $annotations "meta.helm.sh/release-name") $root.Release.Name) (or $isOfOlderChart $isOfCluster (eq (toString $applied.chart) $root.Chart.Name)) }}true{{ end -}}
{{- end }}

{{/* The name of a StatefulSet's first claim; empty if that does not exist. Takes the root and the StatefulSet's name. */}}
{{- define "setkeeper.firstClaim" -}}
{{- with lookup "v1" "PersistentVolumeClaim" (first .).Release.Namespace (print "mongo-persistent-storage-" (last .) "-0") }}{{ .metadata.name }}{{ end -}}
{{- end }}

{{/*
Stops if Argo CD would get the default image. It renders without the cluster, so a new set and a running one look the same. It
passes the cluster's kinds to `helm template`, whose own list of API versions has no kinds.
*/}}
{{- define "setkeeper.checkArgo" -}}
{{- if and (not .Values.mongod.image) (include "setkeeper.isTemplate" .) (.Capabilities.APIVersions.Has "apps/v1/StatefulSet") -}}
{{- fail (printf "mongod.image is empty, and this tool does not let the chart see whether the set %s/%s runs already. Set mongod.image: to %s for a new set, and for a running one to the version that setkeeper status shows" .Release.Namespace (include "setkeeper.name" .) (include "setkeeper.newImage" .)) -}}
{{- end -}}
{{- end }}
