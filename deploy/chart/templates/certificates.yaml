{{- /* cert-manager's objects. They are those of `setkeeper create`. Their Secrets outlive the release. */}}
{{- with $issuer := include "setkeeper.issuer" . | fromJson }}
{{- include "setkeeper.observe" $ }}
{{- $name := include "setkeeper.name" $ }}
{{- $metadata := include "setkeeper.metadata" (dict "root" $) }}
{{- $names := include "setkeeper.certificateNames" $ | fromJsonArray }}
{{- if $.Live.hasCluster }}
{{- if not ($.Capabilities.APIVersions.Has "cert-manager.io/v1") }}
{{- fail "the cluster has no cert-manager (cert-manager.io/v1). Install cert-manager 1.15 or later; or set tls.generate=true instead, and the chart makes a CA itself" }}
{{- end }}
{{- include "setkeeper.requireNoRival" (list $ (print $name "-tls")) }}
{{- /* The sidecars load no certificate that lacks a name of the former one. */}}
{{- $former := lookup "cert-manager.io/v1" "Certificate" $.Release.Namespace (print $name "-tls") }}
{{- $names = concat $names (dig "spec" "dnsNames" list $former) (dig "spec" "ipAddresses" list $former) | uniq }}
{{- end }}
{{- if not (or $.Values.tls.issuer $.Values.tls.clusterIssuer) }}
{{- include "setkeeper.requireNoRival" (list $ (print $name "-ca")) }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-self-signed
  {{- $metadata | nindent 2 }}
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-ca
  {{- $metadata | nindent 2 }}
spec:
  secretName: {{ $name }}-ca
  issuerRef:
    kind: Issuer
    name: {{ $name }}-self-signed
  commonName: {{ $name }}-ca
  isCA: true
  duration: 87600h0m0s
  # With a new key, a renewal of the CA would make the members refuse each other.
  privateKey:
    rotationPolicy: Never
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ $name }}-ca
  {{- $metadata | nindent 2 }}
spec:
  ca:
    secretName: {{ $name }}-ca
{{- end }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ $name }}-tls
  {{- $metadata | nindent 2 }}
spec:
  secretName: {{ $name }}-tls
  issuerRef:
    {{- toYaml $issuer | nindent 4 }}
  commonName: {{ $name | quote }}
  {{- range $kind, $hosts := include "setkeeper.alternativeNames" $names | fromJson }}
  {{- if $hosts }}
  {{ $kind }}:
  {{- toYaml $hosts | nindent 2 }}
  {{- end }}
  {{- end }}
  usages: [digital signature, key encipherment, server auth, client auth]
  privateKey:
    rotationPolicy: Always
  # mongod reads the certificate and its key from one file.
  additionalOutputFormats:
  - type: CombinedPEM
{{- end }}
