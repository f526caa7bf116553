{{/* The issuer of cert-manager that signs the members' certificate, as JSON; an empty object without cert-manager. */}}
{{- define "setkeeper.issuer" -}}
{{- $issuer := dict -}}
{{- if and .Values.tls.issuer .Values.tls.clusterIssuer -}}
{{- fail "tls.issuer and tls.clusterIssuer name two issuers for one certificate. Remove one of them" -}}
{{- end -}}
{{- if .Values.tls.certManager }}{{ $issuer = dict "kind" "Issuer" "name" (print (include "setkeeper.sharedName" .) "-ca") }}{{ end -}}
{{- with .Values.tls.issuer }}{{ $issuer = dict "kind" "Issuer" "name" . }}{{ end -}}
{{- with .Values.tls.clusterIssuer }}{{ $issuer = dict "kind" "ClusterIssuer" "name" . }}{{ end -}}
{{- if and $issuer .Values.tls.secret -}}
{{- fail "tls.secret names a certificate that exists, and the value for cert-manager asks for a new one. Remove one of them" -}}
{{- end -}}
{{- toJson $issuer -}}
{{- end }}

{{/* Who makes the members' certificate: "cert-manager" or "chart". Empty if the user does, or without TLS. */}}
{{- define "setkeeper.certificateSource" -}}
{{- if include "setkeeper.issuer" . | fromJson }}cert-manager{{ else if and .Values.tls.generate (not .Values.tls.secret) }}chart{{ end -}}
{{- end }}

{{/* The Secret with the members' certificate; empty for a set without TLS. */}}
{{- define "setkeeper.tlsSecret" -}}
{{- if include "setkeeper.certificateSource" . -}}
{{- if or (ne .Values.tls.certificate "tls-combined.pem") (ne .Values.tls.ca "ca.crt") -}}
{{- fail "tls.certificate and tls.ca name the keys in a Secret of your own. Remove them, or set tls.secret" -}}
{{- end -}}
{{- include "setkeeper.sharedName" . }}-tls
{{- else if .Values.tls.secret }}{{ .Values.tls.secret }}
{{- end -}}
{{- end }}

{{/* The bytes of the certificate in that Secret; empty if it is missing. Helm can't parse them, but they have the DNS names as text. */}}
{{- define "setkeeper.liveCertificate" -}}
{{- $file := include "setkeeper.liveSecret" (list . (include "setkeeper.tlsSecret" .)) | fromJson | dig "data" .Values.tls.certificate "" | b64dec -}}
{{- regexFind "BEGIN CERTIFICATE-----[^-]+" $file | trimPrefix "BEGIN CERTIFICATE-----" | nospace | b64dec -}}
{{- end }}

{{/* The Secret into which the sidecars copy that one; empty if there is none. By default, running pods keep their volume. */}}
{{- define "setkeeper.activeTlsSecret" -}}
{{- include "setkeeper.observe" . -}}
{{- $isWanted := or .Values.tls.issuer .Values.tls.clusterIssuer -}}
{{- $owner := print (include "setkeeper.sharedName" .) (empty (include "setkeeper.isCluster" .) | ternary "" "-config") -}}
{{- range .Live.sets -}}
{{- if eq .metadata.name $owner -}}
{{- range .spec.template.spec.volumes }}{{ if eq .name "tls" }}{{ $isWanted = hasKey . "projected" }}{{ end }}{{ end -}}
{{- end -}}
{{- end -}}
{{- if kindIs "bool" .Values.tls.activeSecret }}{{ $isWanted = .Values.tls.activeSecret }}{{ end -}}
{{- if and $isWanted (include "setkeeper.tlsSecret" .) -}}
{{- if or (ne .Values.tls.certificate "tls-combined.pem") (ne .Values.tls.ca "ca.crt") -}}
{{- fail "tls.activeSecret needs the keys tls-combined.pem and ca.crt. Remove tls.certificate and tls.ca, or set tls.activeSecret=false" -}}
{{- end -}}
{{- include "setkeeper.tlsSecret" . }}-active
{{- end -}}
{{- end }}

{{/* The Secret of a volume, or the first one of a projected volume. Takes the volume. */}}
{{- define "setkeeper.secretOfVolume" -}}
{{- dig "secret" "secretName" (dig "projected" "sources" list . | first | default dict | dig "secret" "name" "") . -}}
{{- end }}

{{/* "true" if clients need no certificate of their own. */}}
{{- define "setkeeper.anyClient" -}}
{{- $value := .Values.tls.clientsWithoutCertificates -}}
{{- $isWanted := kindIs "bool" $value | ternary $value (include "setkeeper.certificateSource" .) -}}
{{- if or $isWanted (has "--tlsAllowConnectionsWithoutCertificates" (.Values.mongod.args | default list)) }}true{{ end -}}
{{- end }}

{{/* The names in the members' certificate, as JSON. They are those of `setkeeper create`. */}}
{{- define "setkeeper.certificateNames" -}}
{{- $name := include "setkeeper.sharedName" . -}}
{{- $names := list -}}
{{- $service := print $name (empty (include "setkeeper.isCluster" .) | ternary "" "-router") -}}
{{- range list (print "*." $service) $service (print $name "-primary") -}}
{{- $qualified := print . "." $.Release.Namespace -}}
{{- $names = concat $names (list (print $qualified ".svc." $.Values.clusterDomain) (print $qualified ".svc") $qualified .) -}}
{{- end -}}
{{- /* OpenSSL ignores a wildcard with fewer than two labels after it. */ -}}
{{- $names = append (without $names (print "*." $service)) "localhost" -}}
{{- if or (include "setkeeper.isCluster" .) (include "setkeeper.role" .) -}}
{{- /* With 16 spare names, a new shard starts with the certificate that exists. */ -}}
{{- $sets := list "config" "router" -}}
{{- range add .Values.sharding.shards 16 | int | until }}{{ $sets = append $sets (print "shard-" .) }}{{ end -}}
{{- range $sets }}{{ $names = append $names (printf "*.%s-%s.%s.svc.%s" $name . $.Release.Namespace $.Values.clusterDomain) }}{{ end -}}
{{- end -}}
{{- range include "setkeeper.horizons" . | fromJsonArray -}}
{{- range .addresses }}{{ $names = append $names .certificateName }}{{ end -}}
{{- end -}}
{{- concat $names (.Values.tls.extraNames | default list) | uniq | toJson -}}
{{- end }}
