{{/* The checks of "setkeeper.guard" for values that would have no effect. */}}
{{- define "setkeeper.requireEffect" -}}
{{- with print (include "setkeeper.unusedGlobals" .) (include "setkeeper.unusedValues" .) | trim -}}
{{- fail (printf "these values would have no effect:\n- %s" (splitList "\n" . | compact | join "\n- ")) -}}
{{- end -}}
{{- end }}

{{/*
The global values of Bitnami's charts, one line each. The chart does not apply them: a parent chart may have them for its other
dependencies, and they would change the volumes and images of a running set.
*/}}
{{- define "setkeeper.unusedGlobals" -}}
{{- $values := .Values -}}
{{- $global := and (not $values.ignoreGlobal) $values.global | default dict -}}
{{- range list
  (list "storageClass" "storage.className" $values.storage.className)
  (list "defaultStorageClass" "storage.className" $values.storage.className)
  (list "imageRegistry" "mongod.image and keeper.image" (and $values.mongod.image $values.keeper.image))
  (list "imagePullSecrets" "imagePullSecrets" $values.imagePullSecrets) -}}
{{- if and (get $global (first .)) (not (last .)) }}
global.{{ first . }}: this chart does not read it. Set its own {{ index . 1 }}, or ignoreGlobal=true.
{{- end -}}
{{- end -}}
{{- if ne ($global.namespaceOverride | default .Release.Namespace) .Release.Namespace }}
global.namespaceOverride: the set is always in the release's namespace. To accept that, set ignoreGlobal=true.
{{- end -}}
{{- end }}

{{/* The values that ask for something of a feature that is missing, one line each. */}}
{{- define "setkeeper.unusedValues" -}}
{{- $backup := .Values.backup | default dict -}}
{{- $sharding := .Values.sharding | default dict -}}
{{- if not $backup.secret -}}
{{- $defaults := dict "every" "24h" "archiveEvery" "1m" "recoveryTime" "auto" "keep" "14d" "passwordSecret" "" "caSecret" "" "identity" "" "snapshotClass" "" -}}
{{- range $key, $default := $defaults }}{{ if ne (get $backup $key | default $default) $default }}
backup.{{ $key }}: there are no backups. Set backup.secret, or remove it.
{{- end }}{{ end -}}
{{- if ($backup.second).secret }}
backup.second.secret: there are no backups. Set backup.secret, or remove it.
{{- end -}}
{{- end -}}
{{- if and ($backup.second).passwordSecret (not ($backup.second).secret) }}
backup.second.passwordSecret: there is no second repository. Set backup.second.secret, or remove it.
{{- end -}}
{{- if and (eq (toString .Values.auth.mode) "transition") (not (include "setkeeper.authSecret" .)) (not (kindIs "bool" .Values.auth.generate)) }}
auth.mode: there is no key file. Set auth.generate=true or auth.secret; or auth.generate=false to run without authentication.
{{- end -}}
{{- if and (ne (include "setkeeper.tlsMode" .) "requireTLS") (not (include "setkeeper.tlsSecret" .)) (not (kindIs "bool" .Values.tls.generate)) }}
tls.mode: there is no certificate. Set tls.generate=true or tls.secret; or tls.generate=false to run without TLS.
{{- end -}}
{{- if not (or $sharding.shards $sharding.converted) -}}
{{- range $key, $value := dict "drain" $sharding.drain "omit" $sharding.omit "configServers.replicas" ($sharding.configServers).replicas "routers.replicas" ($sharding.routers).replicas }}{{ if $value }}
sharding.{{ $key }}: the release is a replica set. Set sharding.shards, or remove it.
{{- end }}{{ end -}}
{{- end -}}
{{- if and .Values.tls.extraNames (ne (include "setkeeper.certificateSource" .) "cert-manager") -}}
{{- $secret := include "setkeeper.tlsSecret" . -}}
{{- with and $secret (include "setkeeper.liveCertificate" .) -}}
{{- $certificate := . -}}
{{- range $.Values.tls.extraNames }}{{ if not (or (regexMatch "^[0-9.]+$" .) (contains . $certificate)) }}
tls.extraNames: the certificate in the Secret {{ $secret }} lacks {{ . }}. Remove the name, or {{ empty $.Values.tls.secret | ternary "delete that Secret, and the chart issues a new certificate from the same CA" "add it to your certificate" }}.
{{- end }}{{ end -}}
{{- end -}}
{{- end -}}
{{- if include "setkeeper.hasRestoreTestJob" . -}}
{{- $class := ($backup.restoreTestJob).className -}}
{{- if and $class .RestoreTest.pvc (ne .RestoreTest.size "none") (ne $class (dig "spec" "storageClassName" "" .RestoreTest.pvc)) }}
backup.restoreTestJob.className: the PVC {{ .RestoreTest.pvc.metadata.name }} can't change its class. Remove the value, or delete that PVC, which holds only scratch data.
{{- end -}}
{{- end -}}
{{- end }}
