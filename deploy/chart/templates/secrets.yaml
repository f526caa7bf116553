{{- /*
The Secrets with generated keys and passwords.

They are hooks, and are rendered only if they are missing. So they are in no revision's manifest: an upgrade or a rollback can't
undo a rotation, and an uninstall leaves them with the volumes. A tool that can't read the cluster would get other keys each time,
so it must say in `withoutCluster` whether it wants them.
*/}}
{{- include "setkeeper.observe" . }}
{{- $hasLogin := and .Values.auth.generate (not .Values.auth.secret) }}
{{- $hasCa := eq (include "setkeeper.certificateSource" .) "chart" }}
{{- $users := dict }}
{{- range $secret, $entries := include "setkeeper.declared" (list . "users") | fromJson }}
{{- if $entries }}{{ $_ := set $users $secret $entries }}{{ end }}
{{- end }}
{{- $choice := .Values.withoutCluster | default "refuse" }}
{{- if or .Live.hasCluster (eq $choice "generate") }}
{{- if and (include "setkeeper.isTemplate" .) (.Capabilities.APIVersions.Has "apps/v1/StatefulSet") }}
{{- fail "with withoutCluster=generate, each sync of Argo CD would write different keys and passwords. Set withoutCluster=omit (docs/deploy/gitops.md#generated-secrets)" }}
{{- end }}
{{- if $hasLogin }}{{ include "setkeeper.generateLogin" . }}{{ end }}
{{- if $hasCa }}{{ include "setkeeper.generateCertificate" . }}{{ end }}
{{- range $secret, $entries := $users }}{{ include "setkeeper.generateUser" (dict "root" $ "name" $secret "entries" $entries) }}{{ end }}
{{- else if eq $choice "omit" }}
{{- /* An apply adds these entries to the Secret, and leaves those alone that a rotation changes. */}}
{{- range $secret, $entries := $users }}
{{ include "setkeeper.generated" (dict "root" $ "name" $secret "entries" (omit $entries "username")) }}
{{- end }}
{{- else if or $hasLogin $hasCa $users }}
{{- fail "the chart can't read the cluster here, so each rendering would have different keys and passwords. Create the Secrets once: helm template with your values and --set withoutCluster=generate -s templates/secrets.yaml | kubectl create -f -. Then set withoutCluster=omit. For a dry run, use --dry-run=server (docs/deploy/gitops.md#generated-secrets)" }}
{{- end }}
