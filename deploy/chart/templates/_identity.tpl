{{/*
The backups' cloud identity, as JSON: the variables of the backup container, and the audience of its token if it needs one.
No other container mounts that token. The rules are those of BackupIdentity.
*/}}
{{- define "setkeeper.backupIdentity" -}}
{{- $identity := (.Values.backup).identity | default "" -}}
{{- $token := "/etc/setkeeper/backup-identity/token" -}}
{{- $parts := splitList "/" $identity -}}
{{- if hasPrefix "arn:" $identity -}}
{{ dict "audience" "sts.amazonaws.com" "env" (dict "AWS_ROLE_ARN" $identity "AWS_WEB_IDENTITY_TOKEN_FILE" $token) | toJson }}
{{- else if hasPrefix "azure:" $identity -}}
{{- $env := dict "AZURE_TENANT_ID" (index $parts 1) "AZURE_CLIENT_ID" (index $parts 2) "AZURE_FEDERATED_TOKEN_FILE" $token -}}
{{ dict "audience" "api://AzureADTokenExchange" "env" $env | toJson }}
{{- else if $identity -}}
{{ dict "env" (dict "GOOGLE_PROJECT_ID" (trimPrefix "gke:" $identity)) | toJson }}
{{- else -}}
{"env": {}}
{{- end -}}
{{- end }}

{{/* The least trust and permissions that the identity needs. Takes the root, after it has been divided into parts. */}}
{{- define "setkeeper.identityNotes" -}}
{{- $identity := .Values.backup.identity -}}
{{- $namespace := .Release.Namespace -}}
{{- $restores := hasSuffix "-restore" $namespace | ternary $namespace (print (trunc 55 $namespace) "-restore") -}}
{{- with (include "setkeeper.backupIdentity" . | fromJson).audience -}}
The backups' identity must trust this cluster's tokens with the audience {{ . }}, and these subjects:
{{- else -}}
These ServiceAccounts are the backups' principals in the pool {{ trimPrefix "gke:" $identity }}.svc.id.goog:
{{- end }}
{{ range $part := .Parts | default (list .) }}{{ if ne (include "setkeeper.role" .) "router" }}{{ range list $namespace (hasPrefix "azure:" $identity | ternary $namespace $restores) | uniq }}
  {{ printf (hasPrefix "gke:" $identity | ternary "ns/%s/sa/%s" "system:serviceaccount:%s:%s") . (include "setkeeper.account" $part) }}
{{- end }}{{ end }}{{ end }}

{{ if hasPrefix "arn:" $identity -}}
It needs s3:ListBucket and s3:GetBucketLocation on the bucket, and s3:GetObject on the repository's objects.
Only the subjects of {{ $namespace }} need s3:PutObject and s3:DeleteObject.
The Secret {{ .Values.backup.secret }} needs AWS_REGION, such as eu-west-1. Without it, the backups ask the global STS, which fails in opt-in regions and without internet access.
{{- else if hasPrefix "gke:" $identity -}}
Those of {{ $namespace }} need roles/storage.objectUser on the bucket, and the others roles/storage.objectViewer.
{{- else -}}
It needs the role Storage Blob Data Contributor on the container. The Secret {{ .Values.backup.secret }} needs AZURE_ACCOUNT_NAME={{ splitList "/" $identity | first | trimPrefix "azure:" }}.
{{- end }}
The namespace {{ $restores }} is for restores. Create it first, and keep it. The commands are in docs/backup/cloud-identity.md.
{{- end }}
