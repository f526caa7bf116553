{{/*
The parts of a sharded cluster. The templates of a replica set render each of them, with a context that is like the root. It has
the part's own .Values and .Live, and in .Part:

  role      "config", "shard" or "router"
  suffix    what its name has after the cluster's
  values    what its values `replicas` and `storage` begin with, for messages
  drains    whether the values order a shard's drain
  configDb  the address of the config servers, for the routers
*/}}

{{/* "true" if the release is a sharded cluster. */}}
{{- define "setkeeper.isCluster" -}}
{{- if (.Values.sharding).shards }}true{{ end -}}
{{- end }}

{{/* The role of a StatefulSet; empty for a plain replica set. */}}
{{- define "setkeeper.role" -}}
{{- if .Part }}{{ .Part.role }}{{ else if (.Values.sharding).converted }}shard{{ end -}}
{{- end }}

{{/* The label of a cluster's StatefulSets and pods; empty for a plain replica set. */}}
{{- define "setkeeper.clusterLabel" -}}
{{- if include "setkeeper.role" . }}setkeeper.io/cluster: {{ include "setkeeper.sharedName" . | quote }}{{ end -}}
{{- end }}

{{/* Renders a template for the replica set, or for each part. Takes the root, the template, and the roles if it is not for all. */}}
{{- define "setkeeper.forEach" -}}
{{- $root := first . -}}
{{- $roles := rest . | rest -}}
{{- include "setkeeper.divide" $root -}}
{{- range $root.Parts -}}
{{- if or (not $roles) (has .Part.role $roles) }}{{ include (index $ 1) . }}{{ end -}}
{{- else -}}
{{- include (index . 1) $root -}}
{{- end -}}
{{- end }}

{{/* The StatefulSets of the shards in the values, as JSON. */}}
{{- define "setkeeper.shardNames" -}}
{{- $names := list -}}
{{- range until (int .Values.sharding.shards) -}}
{{- if not (has (toString .) (toStrings $.Values.sharding.omit)) }}{{ $names = append $names (printf "%s-shard-%d" (include "setkeeper.sharedName" $) .) }}{{ end -}}
{{- end -}}
{{- toJson $names -}}
{{- end }}

{{/* Makes the contexts once, into .Parts: the config servers, the shards, the routers. A replica set has none. */}}
{{- define "setkeeper.divide" -}}
{{- include "setkeeper.observe" . -}}
{{- if and (include "setkeeper.isCluster" .) (not .Parts) -}}
{{- include "setkeeper.requireShardable" . -}}
{{- include "setkeeper.planRestoreTest" . -}}
{{- include "setkeeper.addPart" (list . (dict "role" "config" "suffix" "-config" "values" "sharding.configServers.")) -}}
{{- range include "setkeeper.shardNames" . | fromJsonArray -}}
{{- $number := splitList "-" . | last -}}
{{- include "setkeeper.addPart" (list $ (dict "role" "shard" "suffix" (print "-shard-" $number) "drains" (has $number (toStrings $.Values.sharding.drain)))) -}}
{{- end -}}
{{- $config := first .Parts -}}
{{- $configDb := print $config.Values.replicaSet "/" (include "setkeeper.hosts" $config | splitList "," | chunk 3 | first | join ",") -}}
{{- include "setkeeper.addPart" (list . (dict "role" "router" "suffix" "-router" "values" "sharding.routers." "configDb" $configDb)) -}}
{{- end -}}
{{- end }}

{{/* Appends a context to .Parts. Takes the root and the .Part. */}}
{{- define "setkeeper.addPart" -}}
{{- $root := first . -}}
{{- $part := last . -}}
{{- $values := toJson $root.Values | fromJson -}}
{{- $context := dict "Values" $values "Part" $part -}}
{{- range list "Release" "Chart" "Capabilities" "Files" "StatefulSets" "RestoreTest" "HasDefaultUser" }}{{ $_ := set $context . (get $root .) }}{{ end -}}
{{- $name := include "setkeeper.name" $context -}}
{{- $_ := set $values "replicaSet" $name -}}
{{- $_ := set $values "primaryService" false -}}
{{- with $values.labels }}{{ $_ := set . "statefulset" $name }}{{ end -}}
{{- if eq $part.role "config" }}{{ include "setkeeper.configValues" $values }}{{ end -}}
{{- if eq $part.role "router" }}{{ include "setkeeper.routerValues" $values }}{{ else }}{{ $_ := unset $values "external" }}{{ end -}}
{{- include "setkeeper.observe" $context -}}
{{- $_ := set $root "Parts" (append ($root.Parts | default list) $context) -}}
{{- end }}

{{/* Changes a copy of the values into those of the config servers. */}}
{{- define "setkeeper.configValues" -}}
{{- $own := .sharding.configServers | default dict -}}
{{- $_ := set . "replicas" ($own.replicas | default (min 3 .replicas)) -}}
{{- $_ := set .storage "size" (($own.storage).size | default "20Gi") -}}
{{- if kindIs "string" ($own.storage).className }}{{ $_ := set .storage "className" $own.storage.className }}{{ end -}}
{{- $_ := set .keeper "env" (merge (dict "CONFIG_SVR" "true") (.keeper.env | default dict)) -}}
{{- include "setkeeper.inherit" (dict "mongod" .mongod "own" $own) -}}
{{- end }}

{{/* The same for the routers. After SIGTERM, a mongos gives its clients 15 seconds to move to another one. */}}
{{- define "setkeeper.routerValues" -}}
{{- $own := .sharding.routers | default dict -}}
{{- $_ := set . "replicas" $own.replicas -}}
{{- $_ := set . "podManagementPolicy" "Parallel" -}}
{{- $_ := set . "terminationGracePeriodSeconds" 30 -}}
{{- $_ := unset . "backup" -}}
{{- $_ := set .storage "chown" false -}}
{{- $_ := set .keeper "nativeSidecar" "never" -}}
{{- $_ := set .mongod "failoverParameters" false -}}
{{- $_ := set .mongod "env" (pick (.mongod.env | default dict) "GLIBC_TUNABLES") -}}
{{- /* Setkeeper derives the routers' names from this variable. */ -}}
{{- if ne .clusterDomain "cluster.local" }}{{ $_ := set .mongod.env "KUBERNETES_CLUSTER_DOMAIN" .clusterDomain }}{{ end -}}
{{- include "setkeeper.inherit" (dict "mongod" .mongod "own" $own) -}}
{{- end }}

{{/*
Gives `mongod` a part's `own` resources and arguments. Of the shards' arguments, it keeps those for login, TLS and the network, on
which all parts must agree.
*/}}
{{- define "setkeeper.inherit" -}}
{{- $shared := "^--(clusterAuthMode|transitionToAuth|ipv6|networkMessageCompressors|tls|setParameter[ =](authenticationMechanisms|enableLocalhostAuthBypass|tls|openssl|ocsp))" -}}
{{- $args := list -}}
{{- $isShared := false -}}
{{- range $index, $word := .mongod.args -}}
{{- if hasPrefix "-" $word }}{{ $isShared = slice $.mongod.args $index | join " " | regexMatch $shared }}{{ end -}}
{{- if $isShared }}{{ $args = append $args $word }}{{ end -}}
{{- end -}}
{{- $_ := set .mongod "args" (concat $args (.own.args | default list)) -}}
{{- with .own.resources }}{{ $_ := set $.mongod "resources" . }}{{ end -}}
{{- end }}

{{/* The first words of the command. A role changes mongod's default port, and for config servers also its folder. */}}
{{- define "setkeeper.server" -}}
{{- $role := include "setkeeper.role" . -}}
{{- if eq $role "router" -}}
- mongos
- "--configdb"
- {{ .Part.configDb | quote }}
{{- else -}}
- mongod
- "--replSet"
- {{ .Values.replicaSet | quote }}
{{- with $role }}
- "--{{ . }}svr"
{{- end }}
{{- end }}
{{- if $role }}
- "--port"
- "27017"
{{- end }}
{{- if and .Part (ne $role "router") }}
- "--dbpath"
- /data/db
{{- end }}
{{- end }}
