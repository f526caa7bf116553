{{/*
"true" if this upgrades a release whose mongods run as root. They go on like that until storage.chown is set, because
mongod must own its files, and those belong to root.
*/}}
{{- define "setkeeper.root" -}}
{{- if and .Release.IsUpgrade (not .Values.storage.chown) -}}
{{- include "setkeeper.observe" . -}}
{{- $pod := dig "spec" "template" "spec" dict .Live.set -}}
{{- range $pod.containers -}}
{{- if and (eq .name (include "setkeeper.container" $)) (not .securityContext) (not $pod.securityContext) -}}true{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The security contexts of the pods and of mongod's container. Empty for a release whose mongods keep running as root. */}}
{{- define "setkeeper.podSecurity" -}}
{{- if not (include "setkeeper.root" .) }}{{ include "setkeeper.context" .Values.podSecurityContext }}{{ end -}}
{{- end }}
{{- define "setkeeper.mongodSecurity" -}}
{{- if not (include "setkeeper.root" .) }}{{ include "setkeeper.context" .Values.mongod.securityContext }}{{ end -}}
{{- end }}

{{/*
A security context of the values. `enabled: false` removes it, and "" removes a field: in the values.yaml of a parent chart,
null leaves a default as it is.
*/}}
{{- define "setkeeper.context" -}}
{{- if and . (ne (toString .enabled) "false") -}}
{{- $context := dict -}}
{{- range $field, $value := omit . "enabled" -}}
{{- if not (or (kindIs "invalid" $value) (eq (toString $value) "")) }}{{ $_ := set $context $field $value }}{{ end -}}
{{- end -}}
{{- with $context }}{{ toYaml . }}{{ end -}}
{{- end -}}
{{- end }}

{{/*
"true" if mongod needs a copy of its key file. mongod refuses a file that others can read. The files of a Secret belong
to root, and to the pod's fsGroup, which may always read them.
*/}}
{{- define "setkeeper.keyCopy" -}}
{{- if and (include "setkeeper.authSecret" .) (or (include "setkeeper.podSecurity" .) (include "setkeeper.mongodSecurity" .)) -}}true{{- end -}}
{{- end }}

{{/* What the init containers share. They use programs of mongod's image. */}}
{{- define "setkeeper.tools" -}}
image: {{ include "setkeeper.image" . | quote }}
{{- with .Values.mongod.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- with .Values.mongod.resources }}
resources:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The init containers that prepare files. Before a native sidecar, they don't add to the pod's requests. */}}
{{- define "setkeeper.preparation" -}}
{{- if .Values.storage.chown }}
- name: chown
  {{- include "setkeeper.tools" . | nindent 2 }}
  command:
  - chown
  - "-R"
  - {{ required "storage.chown needs mongod.securityContext.runAsUser" (include "setkeeper.mongodSecurity" . | fromYaml).runAsUser | int64 | quote }}
  - /data/db
  securityContext:
    runAsUser: 0
    runAsNonRoot: false
    allowPrivilegeEscalation: false
    capabilities:
      drop:
      - ALL
      add:
      - CHOWN
      - DAC_OVERRIDE
  volumeMounts:
  - name: mongo-persistent-storage
    mountPath: /data/db
{{- end }}
{{- if include "setkeeper.keyCopy" . }}
- name: key
  {{- include "setkeeper.tools" . | nindent 2 }}
  command:
  - install
  - "-m"
  - "0400"
  - /etc/secret/key
  - /etc/mongod/key/key
  {{- with include "setkeeper.mongodSecurity" . }}
  securityContext:
    {{- . | nindent 4 }}
  {{- end }}
  volumeMounts:
  - name: keeper-key
    mountPath: /etc/secret
    readOnly: true
  - name: key
    mountPath: /etc/mongod/key
{{- end }}
{{- if (.Values.backup).secret }}
{{ include "setkeeper.backupProgram" . }}
{{- if ne (toString .Values.backup.seed) "false" }}
{{ include "setkeeper.seed" . }}
{{- end }}
{{- end }}
{{- end }}
