{{- include "setkeeper.divide" . }}
{{- if include "setkeeper.hasRestoreTestJob" . }}
{{- $name := include "setkeeper.restoreTestName" . }}
{{- $labels := dict "setkeeper.io/restore-test-of" (include "setkeeper.sharedName" .) }}
{{- $metadata := include "setkeeper.metadata" (dict "root" . "labels" $labels) }}
{{- $tested := .Parts | default (list .) | first }}
{{- /* With --reuse-values, an older release has no such value. */}}
{{- $default := dict "requests" (dict "cpu" "50m" "memory" "1Gi") "limits" (dict "memory" "2560Mi") }}
{{- $resources := dig "resources" $default (.Values.backup.restoreTestJob | default dict) | default dict | deepCopy }}
{{- if and ($resources.requests).memory (eq (toString ($resources.limits).memory) "2560Mi") }}
{{- with include "setkeeper.higherMemory" (list $resources .) }}{{ $_ := set $resources.limits "memory" . }}{{ end }}
{{- end }}
{{- $_ := set $tested "RestoreTestResources" $resources }}
{{- $job := include "setkeeper.restoreTestJob" $tested }}
---
# Tests each new base backup. It reads the repository, and has no access to the members or to the Kubernetes API.
apiVersion: {{ semverCompare ">=1.21.0-0" .Capabilities.KubeVersion.Version | ternary "batch/v1" "batch/v1beta1" }}
kind: CronJob
metadata:
  name: {{ $name }}
  {{- $metadata | nindent 2 }}
spec:
  schedule: "*/5 * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 0
  failedJobsHistoryLimit: 1
  jobTemplate:
    metadata:
      labels:
        {{- toYaml $labels | nindent 8 }}
    spec:
      {{- $job | nindent 6 }}
{{- if ne .RestoreTest.size "none" }}
{{- $live := .RestoreTest.pvc }}
{{- $class := (.Values.backup.restoreTestJob).className | default .Values.storage.className }}
{{- /*
The class can't change. One that Kubernetes has filled in stays out of the manifest, because a rollback would try to remove it.
*/}}
{{- $mark := "chart.setkeeper.io/default-class" }}
{{- $isDefault := not $class }}
{{- if $live }}
{{- $class = $live.spec.storageClassName }}
{{- $isDefault = or (kindIs "invalid" $class) (dig "metadata" "annotations" $mark "" $live) }}
{{- end }}
{{- $annotations := dict }}
{{- if and $isDefault .Live.hasCluster }}{{ $annotations = dict $mark "true" }}{{ end }}
---
# Scratch space for the restored data.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}
  {{- include "setkeeper.metadata" (dict "root" . "labels" $labels "annotations" $annotations) | nindent 2 }}
spec:
  {{- if not $isDefault }}
  storageClassName: {{ $class | quote }}
  {{- end }}
  accessModes:
  - ReadWriteOnce
  resources:
    requests:
      storage: {{ .RestoreTest.size | quote }}
{{- if and .Live.hasCluster (ne (dig "status" "phase" "" $live) "Bound") }}
---
# `helm --wait` waits until the PVC is bound, which may need a pod. A Job's template can't change, so each revision has its own.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-{{ .Release.Revision }}
  {{- $metadata | nindent 2 }}
spec:
  {{- $job | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{- /* The spec of the Job. Takes the context of the set, or of the config servers. */}}
{{- define "setkeeper.restoreTestJob" }}
{{- $backup := include "setkeeper.backup" . | fromYamlArray | first }}
{{- $hasVolume := ne .RestoreTest.size "none" }}
{{- $resources := .RestoreTestResources }}
{{- /* The members' limit of ephemeral-storage in the init container would apply to the whole pod. */}}
{{- $program := include "setkeeper.backupProgram" . | fromYamlArray | first }}
{{- $_ := set $program "resources" $resources }}
{{- $labels := dict "setkeeper.io/restore-test-of" (include "setkeeper.sharedName" .) "sidecar.istio.io/inject" "false" }}
{{- $annotations := dict "linkerd.io/inject" "disabled" "karpenter.sh/do-not-disrupt" "true" -}}
backoffLimit: 0
activeDeadlineSeconds: 86400
ttlSecondsAfterFinished: 3600
template:
  # The proxy of a service mesh would keep the pod from finishing.
  metadata:
    labels:
      {{- include "setkeeper.cloudIdentity" .Values.podLabels | fromJson | merge $labels | toYaml | nindent 6 }}
    annotations:
      {{- include "setkeeper.cloudIdentity" .Values.podAnnotations | fromJson | merge $annotations | toYaml | nindent 6 }}
  spec:
    # The members' ServiceAccount may have a cloud identity for the repository.
    serviceAccountName: {{ include "setkeeper.account" . }}
    automountServiceAccountToken: false
    restartPolicy: Never
    # A pod on a dead node would never terminate, and no further run would start.
    terminationGracePeriodSeconds: 0
    {{- with include "setkeeper.podSecurity" . }}
    securityContext:
      {{- . | nindent 6 }}
    {{- end }}
    {{- /* Without the members' priority, the pod displaces no other one. */}}
    {{- with omit (include "setkeeper.scheduling" . | fromYaml) "priorityClassName" }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    {{- with (.Values.affinity).nodeAffinity }}
    affinity: {{ toJson (dict "nodeAffinity" .) }}
    {{- end }}
    initContainers:
    {{- list $program | toYaml | nindent 4 }}
    containers:
    - name: restore-test
      {{- pick $backup "image" "imagePullPolicy" "command" "workingDir" "securityContext" | toYaml | nindent 6 }}
      args: [restore-test]
      terminationMessagePolicy: FallbackToLogsOnError
      env:
      {{- $identity := (include "setkeeper.backupIdentity" . | fromJson).env }}
      {{- range $backup.env }}
      {{- if eq .name "SETKEEPER_BACKUP_OF" }}{{ $_ := set . "value" (print "$(SETKEEPER_NAMESPACE)/" (include "setkeeper.restoreTestSet" $)) }}{{ end }}
      {{- if or (hasKey $identity .name) (has .name (list "SETKEEPER_NAMESPACE" "SETKEEPER_BACKUP_OF" "GLIBC_TUNABLES" "RESTIC_CACERT")) }}
      {{- list . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- if not $hasVolume }}
      - name: SETKEEPER_BACKUP_DISK_LIMIT
        valueFrom:
          resourceFieldRef:
            resource: limits.ephemeral-storage
      {{- end }}
      envFrom:
      {{- range $backup.envFrom }}{{ if not .prefix }}{{ list . | toYaml | nindent 6 }}{{ end }}{{ end }}
      {{- with $resources }}
      resources:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      volumeMounts:
      {{- range $backup.volumeMounts }}
      {{- if has .name (list "backup-program" "backup-work" "backup-ca" "backup-identity") }}{{ list . | toYaml | nindent 6 }}{{ end }}
      {{- end }}
    volumes:
    - name: backup-program
      emptyDir: {}
    - name: backup-work
      {{- if $hasVolume }}
      persistentVolumeClaim:
        claimName: {{ include "setkeeper.restoreTestName" . }}
      {{- else }}
      emptyDir: {}
      {{- end }}
    {{- range include "setkeeper.backupVolumes" . | fromYamlArray }}
    {{- if has .name (list "backup-ca" "backup-identity") }}{{ list . | toYaml | nindent 4 }}{{ end }}
    {{- end }}
{{- end }}
