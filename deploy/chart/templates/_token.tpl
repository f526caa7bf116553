{{/* "true" if only the sidecar gets the ServiceAccount's token. By default, a running set stays as it is, so no pod restarts. */}}
{{- define "setkeeper.sidecarOnlyToken" -}}
{{- include "setkeeper.observe" . -}}
{{- $byDefault := empty .Live.set -}}
{{- range dig "spec" "template" "spec" "volumes" list .Live.set }}{{ if eq .name "keeper-token" }}{{ $byDefault = true }}{{ end }}{{ end -}}
{{- $value := (.Values.serviceAccount).sidecarOnlyToken -}}
{{- if and (ne (include "setkeeper.role" .) "router") (kindIs "bool" $value | ternary $value $byDefault) }}true{{ end -}}
{{- end }}

{{/* The volume that Kubernetes would otherwise mount in every container. */}}
{{- define "setkeeper.tokenVolume" -}}
- name: keeper-token
  projected:
    sources:
    - serviceAccountToken:
        path: token
        expirationSeconds: 3607
    - configMap:
        name: kube-root-ca.crt
        items:
        - key: ca.crt
          path: ca.crt
    - downwardAPI:
        items:
        - path: namespace
          fieldRef:
            fieldPath: metadata.namespace
{{- end }}
