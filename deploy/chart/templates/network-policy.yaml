{{- include "setkeeper.forEach" (list . "setkeeper.policy") }}
{{- define "setkeeper.policy" }}
{{- if .Values.networkPolicy.enabled }}
---
# Limits the connections to the pods. Allowed are the pods of this namespace (members, sidecars, clients), and those of
# namespaces with these labels. The kubelet's probes and hooks always pass.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "setkeeper.name" . }}
  {{- include "setkeeper.metadata" (dict "root" $) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "setkeeper.labels" . | nindent 6 }}
  policyTypes:
  - Ingress
  ingress:
  {{- $role := (.Part).role | default "" }}
  {{- $isInner := has $role (list "config" "shard") }}
  {{- $metrics := and (ne $role "router") (include "setkeeper.metricsForClients" .) }}
  {{- /* A rule without ports would open all of them. */}}
  {{- if or (not $isInner) $metrics .Values.networkPolicy.extraPorts }}
  - from:
    - podSelector: {}
    {{- with include "setkeeper.clientNamespaces" . }}
    - namespaceSelector:
        matchLabels:
          {{- . | nindent 10 }}
    {{- end }}
    ports:
  {{- end }}
    {{- if $isInner }}
    {{- if $metrics }}
    - port: 8427
    {{- end }}
    {{- range .Values.networkPolicy.extraPorts }}
    - port: {{ int . }}
    {{- end }}
  # Only the cluster's own pods reach mongod. A client that bypasses the routers can lose its writes.
  - from:
    - podSelector:
        matchLabels:
          {{- include "setkeeper.clusterLabel" . | nindent 10 }}
    ports:
    {{- end }}
    - port: 27017
    {{- if $metrics }}
    - port: 8427
    {{- end }}
    {{- $ambient := ne (toString .Values.networkPolicy.istioAmbient) "false" }}
    {{- if $ambient }}
    # In Istio's ambient mode, every connection from the mesh arrives at this port.
    - port: 15008
    {{- end }}
    {{- range .Values.networkPolicy.extraPorts }}
    - port: {{ int . }}
    {{- end }}
  {{- if $ambient }}
  # In Istio's ambient mode, the kubelet's probes and hooks come from this address.
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
    {{- if include "setkeeper.ipv6" . }}
    - ipBlock:
        cidr: fd16:9254:7127:1337:ffff:ffff:ffff:ffff/128
    {{- end }}
  {{- end }}
  {{- with and (not $isInner) .Values.networkPolicy.extraIngress }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
{{- end }}
