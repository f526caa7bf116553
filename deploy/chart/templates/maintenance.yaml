{{- if include "setkeeper.maintenanceSchedule" . }}
{{- $target := include "setkeeper.sharedName" . }}
{{- $name := include "setkeeper.maintenanceName" $target }}
{{- include "setkeeper.forEach" (list . "setkeeper.maintenanceRole" "config" "shard") }}
---
# The CronJob's own identity, so that the database pods gain no permissions.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  {{- include "setkeeper.maintenanceMetadata" . | nindent 2 }}
---
# Runs `setkeeper maintain`. The policy is in the StatefulSet's annotations.
apiVersion: {{ semverCompare ">=1.21.0-0" .Capabilities.KubeVersion.Version | ternary "batch/v1" "batch/v1beta1" }}
kind: CronJob
metadata:
  name: {{ $name }}
  {{- include "setkeeper.maintenanceMetadata" . | nindent 2 }}
spec:
  schedule: {{ include "setkeeper.maintenanceSchedule" . | quote }}
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      # The next run resumes whatever this one leaves unfinished.
      backoffLimit: 0
      activeDeadlineSeconds: 1800
      # A failed Job keeps alerts such as KubeJobFailed firing until it is deleted.
      ttlSecondsAfterFinished: 3600
      template:
        # The proxy of a service mesh would keep the pod from finishing.
        metadata:
          labels:
            setkeeper.io/maintenance-of: {{ $target | quote }}
            sidecar.istio.io/inject: "false"
          annotations:
            linkerd.io/inject: disabled
            karpenter.sh/do-not-disrupt: "true"
        spec:
          serviceAccountName: {{ $name }}
          restartPolicy: Never
          # A pod on a dead node would never terminate, and no further run would start.
          terminationGracePeriodSeconds: 0
          {{- /* Without the members' priority, the pod displaces no other one. */}}
          {{- with omit (include "setkeeper.scheduling" . | fromYaml) "priorityClassName" }}
          {{- toYaml . | nindent 10 }}
          {{- end }}
          {{- with (.Values.affinity).nodeAffinity }}
          affinity: {{ toJson (dict "nodeAffinity" .) }}
          {{- end }}
          containers:
          - name: maintain
            {{- omit (include "setkeeper.program" . | fromYaml) "resources" | toYaml | nindent 12 }}
            command: [/opt/setkeeper/java/bin/java, "@/opt/setkeeper/maintain"]
            args: [{{ $target | quote }}]
            terminationMessagePolicy: FallbackToLogsOnError
            {{- with (.Values.maintenance).resources }}
            resources:
              {{- toYaml . | nindent 14 }}
            {{- end }}
            volumeMounts:
            - name: tmp
              mountPath: /tmp
          volumes:
          - name: tmp
            emptyDir: {}
{{- end }}

{{- /* The permissions on one replica set. Those on the config servers cover the routers. */}}
{{- define "setkeeper.maintenanceRole" }}
{{- $target := include "setkeeper.sharedName" . }}
{{- $set := include "setkeeper.name" . }}
{{- $name := include "setkeeper.maintenanceName" $set }}
{{- $sets := eq (include "setkeeper.role" .) "config" | ternary (list $set (print $target "-router")) (list $set) }}
{{- $pods := list }}
{{- range $sets }}{{ $pods = concat $pods (include "setkeeper.ordinalNames" . | fromJsonArray) }}{{ end }}
{{- $certificate := include "setkeeper.tlsSecret" . | default (print $target "-tls") }}
{{- $secrets := list (print $target "-auth") (print $target "-ca") (print $target "-tls") (include "setkeeper.authSecret" .) $certificate (include "setkeeper.activeTlsSecret" .) }}
{{- $spreads := (.Values.maintenance).autoSpread }}
{{- $rebuilds := or (.Values.maintenance).autoRebuild $spreads }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  {{- include "setkeeper.maintenanceMetadata" . | nindent 2 }}
rules:
# Kubernetes can't restrict `list` and `create` to a set.
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list]
- apiGroups: [""]
  resources: [pods, persistentvolumeclaims, services]
  verbs: [get, list]
- apiGroups: [""]
  resources: [events]
  verbs: [get, list, create, patch]
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: {{ toJson $sets }}
  verbs: [patch]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [{{ include "setkeeper.account" . | quote }}]
  verbs: [get, update]
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [{{ include "setkeeper.account" . | quote }}]
  verbs: [get]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: {{ compact $secrets | uniq | sortAlpha | toJson }}
  verbs: [get]
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [{{ $certificate | quote }}]
  verbs: [patch]
- apiGroups: [""]
  resources: [pods/portforward]
  resourceNames: {{ toJson $pods }}
  verbs: [get, create]
- apiGroups: [""]
  resources: [pods/log]
  resourceNames: {{ toJson $pods }}
  verbs: [get]
- apiGroups: [""]
  resources: [pods]
  resourceNames: {{ toJson $pods }}
  verbs: [delete]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  resourceNames: {{ include "setkeeper.ordinalNames" (print "mongo-persistent-storage-" $set) }}
  verbs: [patch{{ if $rebuilds }}, delete{{ end }}]
{{- if $rebuilds }}
# Before a rebuild, a dry run checks that a new PVC would be accepted.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [create]
{{- end }}
{{- if $spreads }}
{{- $placeholders := include "setkeeper.ordinalNames" (print $set "-spread") | fromJsonArray }}
# Before a member moves, short-lived placeholders test for room and keep it off crowded nodes.
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
- apiGroups: [""]
  resources: [pods]
  resourceNames: {{ slice $placeholders 0 9 | toJson }}
  verbs: [delete]
{{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  {{- include "setkeeper.maintenanceMetadata" . | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
- kind: ServiceAccount
  name: {{ include "setkeeper.maintenanceName" $target }}
  namespace: {{ .Release.Namespace | quote }}
{{- end }}
