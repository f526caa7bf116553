{{/* The annotations with which the members join a running replica set, as JSON. */}}
{{- define "setkeeper.joinAnnotations" -}}
{{- $join := .Values.join | default dict -}}
{{- $annotations := dict -}}
{{- range $key, $value := dict "seeds" (join "," $join.seeds) "replica-set-id" $join.replicaSetId "source" $join.source "standby" (and $join.standby "true") -}}
{{- if $value }}{{ $_ := set $annotations (print "join.setkeeper.io/" $key) $value }}{{ end -}}
{{- end -}}
{{- /* Sidecars that can't join don't understand this value, and therefore initiate no set. */ -}}
{{- if and $join.seeds (not (hasKey ((.Values.statefulSet).annotations | default dict) "setkeeper.io/size")) -}}
{{- $_ := set $annotations "setkeeper.io/size" "replicas" -}}
{{- end -}}
{{- toJson $annotations -}}
{{- end }}

{{- $join := .Values.join | default dict }}
{{- if $join.seeds }}
{{- $problems := list }}
{{- if include "setkeeper.isCluster" . }}
{{- $problems = append $problems (print (empty $join.standby | ternary "Only a replica set can join" "Sharded standbys are not supported") ": remove sharding.shards.") }}
{{- end }}
{{- if not .Values.mongod.image }}
{{- $problems = append $problems "The members need the source's MongoDB version: set mongod.image." }}
{{- end }}
{{- if and .Values.auth.generate (not .Values.auth.secret) }}
{{- $problems = append $problems "The source would reject a generated key: set auth.secret to a Secret with its key, or auth.generate=false if it has none." }}
{{- end }}
{{- if and (or .Values.tls.generate .Values.tls.certManager) (not (or .Values.tls.secret .Values.tls.issuer .Values.tls.clusterIssuer)) }}
{{- $problems = append $problems "The source would not trust a new CA: set tls.secret or an issuer with its CA, or disable tls.generate and tls.certManager if it has no TLS." }}
{{- end }}
{{- if ne ((.Values.external).pattern | default "none") "none" }}
{{- $problems = append $problems (print "The source's members have no horizons: " (empty $join.standby | ternary "set external.pattern after the migration." "use memberNames instead of external.pattern.")) }}
{{- end }}
{{- if and $problems $join.standby }}
{{- fail (printf "These values don't fit a standby.\n- %s\nThis command writes values that do: setkeeper create %s --standby-of SOURCE --chart-values" (join "\n- " $problems) (include "setkeeper.name" .)) }}
{{- end }}
{{- with $problems }}
{{- fail (printf "These values can't join a running replica set.\n- %s\nThis command writes values that fit: setkeeper create %s --join SOURCE --chart-values\nIf the migration is finished, remove join" (join "\n- " .) (include "setkeeper.name" $)) }}
{{- end }}
{{- else if or $join.replicaSetId $join.source $join.standby }}
{{- fail "join has no seeds, so the members would initiate a new replica set. Set join.seeds, or remove join.replicaSetId, join.source and join.standby" }}
{{- end }}
{{- if and .Values.networkPolicy.enabled $join.from }}
---
# Lets the members of the {{ if $join.standby }}other site{{ else }}source{{ end }} reach these.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "setkeeper.name" . }}-{{ if $join.standby }}standby{{ else }}join{{ end }}
  {{- include "setkeeper.metadata" (dict "root" $) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "setkeeper.labels" . | nindent 6 }}
  policyTypes:
  - Ingress
  ingress:
  - from:
    {{- toYaml $join.from | nindent 4 }}
    ports:
    - port: 27017
{{- end }}
