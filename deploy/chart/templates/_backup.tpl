{{/*
The container that makes backups. It has mongod's image, because only the same MongoDB version can open the backups. It can only
read the data, and it connects to the mongods as the sidecar does.
*/}}
{{- define "setkeeper.backup" -}}
- name: backup
  image: {{ include "setkeeper.image" . | quote }}
  {{- with .Values.mongod.pullPolicy }}
  imagePullPolicy: {{ . }}
  {{- end }}
  command:
  - /opt/setkeeper/java/bin/java
  - "@/opt/setkeeper/backup"
  workingDir: /work
  env:
  - name: SETKEEPER_NAMESPACE
    valueFrom:
      fieldRef:
        fieldPath: metadata.namespace
  - name: SETKEEPER_BACKUP_OF
    value: "$(SETKEEPER_NAMESPACE)/{{ include "setkeeper.name" . }}"
  {{- if ne .Values.backup.every "24h" }}
  - name: SETKEEPER_BACKUP_EVERY
    value: {{ .Values.backup.every | quote }}
  {{- end }}
  {{- with include "setkeeper.access" . | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  {{- with (.Values.mongod.env).GLIBC_TUNABLES }}
  - name: GLIBC_TUNABLES
    value: {{ . | quote }}
  {{- end }}
  {{- if ne (.Values.backup.archiveEvery | default "1m") "1m" }}
  - name: SETKEEPER_BACKUP_ARCHIVE_EVERY
    value: {{ .Values.backup.archiveEvery | quote }}
  {{- end }}
  {{- if ne (.Values.backup.recoveryTime | default "auto") "auto" }}
  - name: SETKEEPER_BACKUP_RECOVERY_TIME
    value: {{ .Values.backup.recoveryTime | quote }}
  {{- end }}
  {{- if ne (.Values.backup.keep | default "14d") "14d" }}
  - name: SETKEEPER_BACKUP_KEEP
    value: {{ .Values.backup.keep | quote }}
  {{- end }}
  {{- if or (eq (toString .Values.backup.restoreTest) "false") (include "setkeeper.hasRestoreTestJob" .) }}
  - name: SETKEEPER_BACKUP_RESTORE_TEST
    value: "false"
  {{- end }}
  {{- if include "setkeeper.hasRestoreTestJob" . }}
  - name: SETKEEPER_BACKUP_RESTORE_TEST_JOB
    value: "true"
  {{- end }}
  {{- if .Values.backup.pauseWrites }}
  - name: SETKEEPER_BACKUP_PAUSE_WRITES
    value: "true"
  {{- end }}
  {{- if .Values.backup.caSecret }}
  - name: RESTIC_CACERT
    value: /etc/setkeeper/backup-ca/ca.crt
  {{- end }}
  {{- $identity := include "setkeeper.backupIdentity" . | fromJson }}
  {{- range $name, $value := $identity.env }}
  - name: {{ $name }}
    value: {{ $value | quote }}
  {{- end }}
  {{- if not (include "setkeeper.workVolumeSize" .) }}
  # The kubelet evicts the pod if a backup on the node's disk exceeds this limit.
  - name: SETKEEPER_BACKUP_DISK_LIMIT
    valueFrom:
      resourceFieldRef:
        {{- with include "setkeeper.diskLimited" . }}
        containerName: {{ . }}
        {{- end }}
        resource: limits.ephemeral-storage
  {{- end }}
  {{- with .Values.backup.snapshotClass }}
  - name: SETKEEPER_BACKUP_SNAPSHOT_CLASS
    value: {{ . | quote }}
  {{- end }}
  envFrom:
  - secretRef:
      name: {{ .Values.backup.secret | quote }}
  {{- with .Values.backup.passwordSecret }}
  - secretRef:
      name: {{ . | quote }}
  {{- end }}
  {{- if (.Values.backup.second).secret }}
  {{- range list .Values.backup.second.secret .Values.backup.second.passwordSecret | compact }}
  - prefix: SECOND_
    secretRef:
      name: {{ . | quote }}
      optional: true
  {{- end }}
  {{- end }}
  {{- with include "setkeeper.backupResources" . | fromYaml }}
  resources:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  securityContext:
    {{- with include "setkeeper.mongodSecurity" . }}
    {{- . | nindent 4 }}
    {{- end }}
    readOnlyRootFilesystem: true
  volumeMounts:
  - name: mongo-persistent-storage
    mountPath: /data/db
    readOnly: true
  {{- with include "setkeeper.accessMounts" . | trim }}
  {{- . | nindent 2 }}
  {{- end }}
  - name: backup-program
    mountPath: /opt/setkeeper
    readOnly: true
  - name: backup-work
    mountPath: /work
  {{- if .Values.backup.caSecret }}
  - name: backup-ca
    mountPath: /etc/setkeeper/backup-ca
    readOnly: true
  {{- end }}
  {{- if $identity.audience }}
  - name: backup-identity
    mountPath: /etc/setkeeper/backup-identity
    readOnly: true
  {{- end }}
  {{- if (.Values.backup.second).caSecret }}
  - name: backup-second-ca
    mountPath: /etc/setkeeper/backup-second-ca
    readOnly: true
  {{- end }}
{{- end }}

{{/*
The init container that seeds an empty member: the backup container with write access to the data. mongod waits for it, so the
repository's Secrets are optional. The program recognizes it by SETKEEPER_SEED_UID.
*/}}
{{- define "setkeeper.seed" -}}
{{- $seed := include "setkeeper.backup" . | fromYamlArray | first -}}
{{- $name := include "setkeeper.name" . -}}
{{- $env := list (dict "name" "SETKEEPER_SEED_UID" "valueFrom" (dict "fieldRef" (dict "fieldPath" "metadata.uid"))) -}}
{{- $state := dict "name" (printf "%s-setkeeper" $name) "key" "state" "optional" true -}}
{{- $env = append $env (dict "name" "SETKEEPER_SEED_RECORD" "valueFrom" (dict "configMapKeyRef" $state)) -}}
{{- $env = append $env (dict "name" "SETKEEPER_SEED_SERVICE" "value" $name) -}}
{{- if ne .Values.clusterDomain "cluster.local" -}}
{{- $env = append $env (dict "name" "KUBERNETES_CLUSTER_DOMAIN" "value" .Values.clusterDomain) -}}
{{- end -}}
{{- $_ := set $seed "env" (concat $env $seed.env) -}}
{{- $_ = unset (first $seed.volumeMounts) "readOnly" -}}
{{- with include "setkeeper.higherMemory" (list ($seed.resources | default dict) .) -}}
{{- /* With mongod's request too, the pod keeps its QoS class. */ -}}
{{- $_ = set $seed.resources.limits "memory" . -}}
{{- $_ = set $seed.resources "requests" (set ($seed.resources.requests | default dict) "memory" (($.Values.mongod.resources.requests).memory | default .)) -}}
{{- end -}}
{{- range $seed.envFrom }}{{ $_ = set .secretRef "optional" true }}{{ end -}}
{{- /* The program ignores arguments, but their removal would restart the pods. */ -}}
{{- include "setkeeper.observe" . -}}
{{- range dig "spec" "template" "spec" "initContainers" list .Live.set -}}
{{- if and (eq .name "seed") .args }}{{ $_ = set $seed "args" .args }}{{ end -}}
{{- end -}}
- name: seed
  {{- omit $seed "name" | toYaml | nindent 2 }}
{{- end }}

{{/*
The backup container's resources. Without a restore test in the pod, the memory request of values-production.yaml is lowered. With
the CronJob, a work directory on the node's disk is requested, too.
*/}}
{{- define "setkeeper.backupResources" -}}
{{- $all := deepCopy (.Values.backup.resources | default dict) -}}
{{- $hasJob := include "setkeeper.hasRestoreTestJob" . -}}
{{- if and (or $hasJob (eq (toString .Values.backup.restoreTest) "false")) (eq (toString ($all.requests).memory) "1Gi") -}}
{{- $_ := set $all.requests "memory" (empty $hasJob | ternary "512Mi" "416Mi") -}}
{{- end -}}
{{- if and $hasJob $all.requests (not (include "setkeeper.workVolumeSize" .)) -}}
{{- if not (or (hasKey $all.requests "ephemeral-storage") (hasKey ($all.limits | default dict) "ephemeral-storage")) -}}
{{- $_ := set $all.requests "ephemeral-storage" "2Gi" -}}
{{- end -}}
{{- end -}}
{{ toYaml $all }}
{{- end }}

{{/* mongod's memory limit, if it is above the one in a container's resources. Takes these resources and a context. */}}
{{- define "setkeeper.higherMemory" -}}
{{- $own := ((first .).limits).memory -}}
{{- $mongod := (((last .).Values.mongod.resources).limits).memory -}}
{{- if and $own $mongod (gt (include "setkeeper.bytes" $mongod | float64) (include "setkeeper.bytes" $own | float64)) -}}
{{- kindIs "string" $mongod | ternary $mongod (include "setkeeper.bytes" $mongod) -}}
{{- end -}}
{{- end }}

{{/* The container whose limit of ephemeral-storage is the pod's, if the backup container has none. */}}
{{- define "setkeeper.diskLimited" -}}
{{- if get ((.Values.backup.resources).limits | default dict) "ephemeral-storage" -}}
{{- else if get ((.Values.mongod.resources).limits | default dict) "ephemeral-storage" -}}
mongo
{{- else if get ((.Values.keeper.resources).limits | default dict) "ephemeral-storage" -}}
setkeeper
{{- end }}
{{- end }}

{{/* The pods' annotations. The cluster autoscaler would keep a node for the temporary files of the backups. */}}
{{- define "setkeeper.podAnnotations" -}}
{{- $all := deepCopy (.Values.podAnnotations | default dict) -}}
{{- if (.Values.backup).secret -}}
{{- $volumes := ternary "backup-program,backup-work" "backup-program" (not (include "setkeeper.workVolumeSize" .)) -}}
{{- $all = merge $all (dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" $volumes) -}}
{{- end -}}
{{- with $all }}{{ toYaml . }}{{ end -}}
{{- end }}

{{/* The image of the backup process. The build names it like that of the sidecar, and pushes it to the same registry. */}}
{{- define "setkeeper.backupImage" -}}
{{- $keeper := .Values.keeper.image | default "" -}}
{{- $beside := regexReplaceAll "/keeper([:@]|$)" $keeper "/backup${1}" -}}
{{- if .Values.backup.image -}}
{{ .Values.backup.image }}
{{- else if not $keeper -}}
localhost/setkeeper/backup:{{ .Chart.AppVersion }}
{{- else if eq $beside $keeper -}}
{{- fail (printf "keeper.image is %s, and the backup image can't be derived from that name. Set backup.image to the image that you pushed (docs/deploy/images.md#push-the-images)" $keeper) -}}
{{- else -}}
{{/* A digest is that of the sidecar's image. Without a tag before it, the chart's version counts. */}}
{{- regexReplaceAll "@.*$" (regexReplaceAll "(:[^/@]+)@.*$" $beside "${1}") (printf ":%s" .Chart.AppVersion) }}
{{- end }}
{{- end }}

{{/* The init container that copies the backup binaries into a volume. */}}
{{- define "setkeeper.backupProgram" -}}
- name: backup-program
  image: {{ include "setkeeper.backupImage" . | quote }}
  {{- with .Values.backup.pullPolicy }}
  imagePullPolicy: {{ . }}
  {{- end }}
  args:
  - install
  - /program
  resources:
    {{- include "setkeeper.backupResources" . | fromYaml | default (dict "requests" (dict "cpu" "10m" "memory" "64Mi")) | toYaml | nindent 4 }}
  securityContext:
    runAsNonRoot: true
    readOnlyRootFilesystem: true
    allowPrivilegeEscalation: false
    capabilities:
      drop:
      - ALL
    seccompProfile:
      type: RuntimeDefault
  volumeMounts:
  - name: backup-program
    mountPath: /program
{{- end }}

{{/* "true" if mongod's image is known to be older than 7.0. Its base backups need room for a copy of the data. */}}
{{- define "setkeeper.isBefore7" -}}
{{- if include "setkeeper.release" (include "setkeeper.image" .) | regexMatch "^[456]([.]|$)" }}true{{ end -}}
{{- end }}

{{/*
The work volume's size; empty for the node's disk. Only new backups that copy the data get one by default: existing ones keep what they have, and
without the cluster any set may have some. With the restore test's CronJob, the members need none from 7.0 on.
*/}}
{{- define "setkeeper.workVolumeSize" -}}
{{- include "setkeeper.observe" . -}}
{{- $size := (.Values.backup.workVolume).size | default "" -}}
{{- $data := divf (include "setkeeper.bytes" .Values.storage.size) 1073741824 -}}
{{- $isOld := include "setkeeper.isBefore7" . -}}
{{- $mayNeedOne := or $isOld (not (include "setkeeper.hasRestoreTestJob" .)) -}}
{{- if and (not $size) $mayNeedOne .Live.hasCluster (gt $data 20.0) (not .Values.backup.snapshotClass) (semverCompare ">=1.21.0-0" .Capabilities.KubeVersion.Version) -}}
{{- if or $isOld (ne (toString .Values.backup.restoreTest) "false") }}{{ $size = mulf $data 1.5 | ceil | printf "%.0fGi" }}{{ end -}}
{{- range dig "spec" "template" "spec" "volumes" list .Live.set -}}
{{- if eq .name "backup-work" }}{{ $size = dig "ephemeral" "volumeClaimTemplate" "spec" "resources" "requests" "storage" "" . }}{{ end -}}
{{- end -}}
{{- end -}}
{{- if ne $size "none" }}{{ $size }}{{ end -}}
{{- end }}

{{/*
The work volume's default class is that of the data, because a cluster may have no default. Adding it would restart a set whose
work volume has none, and without the cluster any set may be one.
*/}}
{{- define "setkeeper.workVolumeClass" -}}
{{- include "setkeeper.observe" . -}}
{{- $inherits := .Live.hasCluster -}}
{{- range dig "spec" "template" "spec" "volumes" list .Live.set -}}
{{- if and (eq .name "backup-work") .ephemeral }}{{ $inherits = .ephemeral.volumeClaimTemplate.spec.storageClassName }}{{ end -}}
{{- end -}}
{{- if $inherits }}{{ .Values.storage.className | default "" }}{{ end -}}
{{- end }}

{{/* The volumes for the program, and for copies of the data. */}}
{{- define "setkeeper.backupVolumes" -}}
- name: backup-program
  emptyDir: {}
- name: backup-work
  {{- with .Values.backup.workVolume }}
  {{- if include "setkeeper.workVolumeSize" $ }}
  ephemeral:
    volumeClaimTemplate:
      spec:
        {{- with .className | default (include "setkeeper.workVolumeClass" $) }}
        storageClassName: {{ . | quote }}
        {{- end }}
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: {{ include "setkeeper.workVolumeSize" $ | quote }}
  {{- else }}
  emptyDir: {}
  {{- end }}
  {{- end }}
{{- with (.Values.backup.second).caSecret }}
- name: backup-second-ca
  secret:
    secretName: {{ . | quote }}
    optional: true
    items:
    - key: ca.crt
      path: ca.crt
{{- end }}
{{- with (include "setkeeper.backupIdentity" . | fromJson).audience }}
- name: backup-identity
  projected:
    sources:
    - serviceAccountToken:
        path: token
        audience: {{ . | quote }}
        expirationSeconds: 3600
{{- end }}
{{- with .Values.backup.caSecret }}
- name: backup-ca
  secret:
    secretName: {{ . | quote }}
    items:
    - key: ca.crt
      path: ca.crt
{{- end }}
{{- end }}

{{/* The Secrets of the first repository, separated by commas. */}}
{{- define "setkeeper.firstRepository" -}}
{{- if (.Values.backup).secret }}{{ list .Values.backup.secret .Values.backup.passwordSecret | compact | join "," }}{{ end -}}
{{- end }}

{{/* The same, followed by those of the second repository. */}}
{{- define "setkeeper.repositories" -}}
{{- with include "setkeeper.firstRepository" . }}{{ . }};
{{- with ($.Values.backup.second).secret }}{{ list . $.Values.backup.second.passwordSecret | compact | join "," }}{{ end -}}
{{- end -}}
{{- end }}

{{/*
Values without a Secret would end the backups. After a move or a rotation, the former values name an abandoned repository, or a
password that no longer works.
*/}}
{{- define "setkeeper.checkRepositories" -}}
{{- $first := list -}}
{{- $second := list -}}
{{- range .Live.set.spec.template.spec.containers }}{{ if eq .name "backup" }}{{ range .envFrom }}{{ if .secretRef -}}
{{- if .prefix }}{{ $second = append $second .secretRef.name }}{{ else }}{{ $first = append $first .secretRef.name }}{{ end -}}
{{- end }}{{ end }}{{ end }}{{ end -}}
{{- $live := printf "%s;%s" (join "," $first) (join "," $second) -}}
{{- $wanted := include "setkeeper.repositories" . -}}
{{- $applied := .Live.applied.repositories | default (print (.Values.backup).secret ";") -}}
{{- if and $first (ne $live $wanted) (or (not $wanted) (ne $live $applied)) -}}
{{- $values := list -}}
{{- range $section, $names := dict "backup" $first "backup.second" $second -}}
{{- $padded := concat $names (list `""` `""`) -}}
{{- $values = append $values (printf "%s.secret=%s, %s.passwordSecret=%s" $section (first $padded) $section (index $padded 1)) -}}
{{- end -}}
{{ empty $wanted | ternary "The set has backups, and the values would end them." "The backups use other Secrets than the values say." }}|{{ join ", " $values }}
{{ end -}}
{{- end }}
