{{- include "setkeeper.forEach" (list . "setkeeper.externalAccess") }}
{{- define "setkeeper.externalAccess" }}
{{- /* The Services follow the first horizon. They are those of `setkeeper modernize --external`. */}}
{{- with $horizon := include "setkeeper.horizons" . | fromJsonArray | first }}
{{- if include "setkeeper.routedNames" $.Values.memberNames }}
{{- if not (or $.Values.external.serviceType (eq (include "setkeeper.loginMode" $) "required")) }}
{{- fail "memberNames exposes a set that does not require authentication. If only trusted machines can reach its Services, confirm their type with external.serviceType" }}
{{- end }}
{{- else if not (include "setkeeper.isSecured" $) }}
{{- fail "external.pattern enables external access, so it needs TLS (preferTLS or requireTLS) and enforced authentication. For a new set, set tls.generate=true and auth.generate=true. For a running one, run setkeeper tls on and setkeeper auth on --require first" }}
{{- end }}
{{- $name := include "setkeeper.name" $ }}
{{- $values := $.Values.external }}
{{- $needsPolicy := false }}
{{- range $ordinal, $address := .addresses }}
{{- $port := int .port }}
{{- $isNodePort := and $horizon.hasOwnPorts (ge $port 30000) (le $port 32767) }}
{{- $type := $values.serviceType | default (ternary "NodePort" (ternary "ClusterIP" "LoadBalancer" $horizon.sharesHost) $isNodePort) }}
{{- $isBalanced := eq $type "LoadBalancer" }}
{{- $needsPolicy = or $needsPolicy (ne $type "ClusterIP") }}
{{- if and $values.sourceRanges (not $isBalanced) }}
{{- fail (printf "external.sourceRanges limits only load balancers, and these Services have the type %s. Remove it, and limit the sources in your firewall or gateway" $type) }}
{{- end }}
{{- $annotations := dict }}
{{- if and $isBalanced (not $horizon.sharesHost) (not (regexMatch "^[0-9.]+$" .host)) }}{{ $_ := set $annotations "external-dns.alpha.kubernetes.io/hostname" .host }}{{ end }}
{{- range $key, $text := $values.annotations }}{{ $_ := set $annotations $key (replace "{ordinal}" (toString $ordinal) $text) }}{{ end }}
{{- /* ExternalDNS reads another prefix from 0.22 on. */}}
{{- with get $annotations "external-dns.alpha.kubernetes.io/hostname" }}{{ $_ := merge $annotations (dict "external-dns.kubernetes.io/hostname" .) }}{{ end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $ordinal }}-external
  {{- include "setkeeper.metadata" (dict "root" $ "annotations" $annotations) | nindent 2 }}
spec:
  type: {{ $type }}
  {{- if $.Values.ipFamilies }}
  {{- include "setkeeper.ipFamilies" $ | nindent 2 }}
  {{- end }}
  {{- with $values.sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  # A member that is not ready may still serve.
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: {{ ternary $port 27017 $isBalanced }}
    targetPort: 27017
    {{- if and $isNodePort (eq $type "NodePort") }}
    nodePort: {{ $port }}
    {{- end }}
  selector:
    statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $ordinal }}
{{- end }}
{{- if and $needsPolicy $.Values.networkPolicy.enabled }}
---
# Opens mongod's port for every source, because nodes and load balancers replace a client's address with theirs.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}-external
  {{- include "setkeeper.metadata" (dict "root" $) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "setkeeper.labels" $ | nindent 6 }}
  policyTypes:
  - Ingress
  ingress:
  - ports:
    - port: 27017
{{- end }}
{{- end }}
{{- end }}
