{{- include "setkeeper.guard" . }}
{{- include "setkeeper.forEach" (list . "setkeeper.statefulSet") }}
{{- define "setkeeper.statefulSet" }}
{{- $isMember := ne (include "setkeeper.role" .) "router" }}
{{- $labels := include "setkeeper.labels" . }}
{{- $hasRestartProbe := include "setkeeper.restartProbe" . }}
{{- $hasTokenVolume := include "setkeeper.sidecarOnlyToken" . }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "setkeeper.name" . }}
  {{- $annotations := merge (include "setkeeper.appliedValues" . | fromYaml) (include "setkeeper.declarations" . | fromJson) (include "setkeeper.joinAnnotations" . | fromJson) (include "setkeeper.maintenancePolicy" . | fromJson) (include "setkeeper.oplogAnnotations" . | fromJson) (include "setkeeper.restoreTestAnnotation" . | fromJson) ((.Values.statefulSet).annotations | default dict) }}
  {{- include "setkeeper.metadata" (dict "root" $ "isVital" true "labels" (include "setkeeper.clusterLabel" . | fromYaml) "annotations" $annotations) | nindent 2 }}
spec:
  serviceName: {{ include "setkeeper.name" . }}
  replicas: {{ include "setkeeper.replicas" . }}
  {{- if ne .Values.podManagementPolicy "OrderedReady" }}
  podManagementPolicy: {{ .Values.podManagementPolicy }}
  {{- end }}
  selector:
    matchLabels:
      {{- $labels | nindent 6 }}
  template:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
        {{- range $key, $value := merge (include "setkeeper.clusterLabel" . | fromYaml) (.Values.podLabels | default dict) }}
        {{- if hasKey (fromYaml $labels) $key }}
        {{- fail (printf "podLabels has the label %s, by which the StatefulSet selects its pods. Remove it from podLabels" $key) }}
        {{- end }}
        {{ $key | quote }}: {{ $value | quote }}
        {{- end }}
      {{- with include "setkeeper.podAnnotations" . }}
      annotations:
        {{- . | nindent 8 }}
      {{- end }}
    spec:
      {{- if $isMember }}
      serviceAccountName: {{ include "setkeeper.account" . }}
      {{- end }}
      {{- if or $hasTokenVolume (not $isMember) }}
      automountServiceAccountToken: false
      {{- end }}
      {{- with include "setkeeper.podSecurity" . }}
      securityContext:
        {{- . | nindent 8 }}
      {{- end }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with include "setkeeper.scheduling" . | trim }}
      {{- . | nindent 6 }}
      {{- end }}
      {{- include "setkeeper.spread" . | nindent 6 }}
      {{- $preparation := include "setkeeper.preparation" . | trim }}
      {{- if or $preparation (include "setkeeper.native" .) }}
      initContainers:
      {{- with $preparation }}
      {{- . | nindent 6 }}
      {{- end }}
      {{- if include "setkeeper.native" . }}
      {{- include "setkeeper.keeper" . | nindent 6 }}
      {{- end }}
      {{- end }}
      containers:
      - name: {{ include "setkeeper.container" . }}
        image: {{ include "setkeeper.image" . | quote }}
        {{- with .Values.mongod.pullPolicy }}
        imagePullPolicy: {{ . }}
        {{- end }}
        command:
        {{- include "setkeeper.command" . | nindent 8 }}
        {{- range include "setkeeper.checkOptions" . | splitList "\n" | compact }}
        # {{ . }}
        {{- end }}
        {{- with .Values.mongod.env }}
        env:
        {{- range $name, $value := . }}
        - name: {{ $name | quote }}
          value: {{ $value | quote }}
        {{- end }}
        {{- end }}
        ports:
        - name: mongodb
          containerPort: 27017
        readinessProbe:
          tcpSocket:
            port: 27017
          periodSeconds: 2
          timeoutSeconds: 5
        {{- if $isMember }}
        {{- if $hasRestartProbe }}
        # Lets the sidecar have a stalled or hung mongod restarted. The probe waits on a pipe, and fails only on the
        # sidecar's request: not if the sidecar is missing, and not while mongod recovers after a crash. The image needs bash.
        livenessProbe:
          exec:
            command:
            - bash
            - "-c"
            - "if read -r -t 60 2>/dev/null <>/run/setkeeper/restart/pipe; then echo 'the sidecar requested a restart'; exit 1; fi"
          initialDelaySeconds: 10
          periodSeconds: 1
          timeoutSeconds: 300
          failureThreshold: 2
          {{- if semverCompare ">=1.25.0-0" .Capabilities.KubeVersion.Version }}
          # A stalled mongod can't shut down, so it is killed.
          terminationGracePeriodSeconds: 1
          {{- end }}
        {{- end }}
        # The sidecar's preStop hook. It returns when mongod may shut down: after the primary has stepped down, or after
        # the member was removed.
        lifecycle:
          preStop:
            httpGet:
              # No leading slash: older kubelets add one themselves, and the path //prestop does not exist.
              path: prestop
              port: 8427
        # If mongod fails, the kubelet copies the end of its log to the pod's status. The sidecar reads the reason there.
        {{- end }}
        terminationMessagePolicy: FallbackToLogsOnError
        {{- with .Values.mongod.resources }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        {{- with include "setkeeper.mongodSecurity" . }}
        securityContext:
          {{- . | nindent 10 }}
        {{- end }}
        {{- if or $isMember (include "setkeeper.authSecret" .) (include "setkeeper.tlsSecret" .) }}
        volumeMounts:
        {{- end }}
        {{- if $isMember }}
        - name: mongo-persistent-storage
          mountPath: /data/db
        {{- end }}
        {{- if $hasRestartProbe }}
        - name: setkeeper-restart
          mountPath: /run/setkeeper
          readOnly: true
        {{- end }}
        {{- if include "setkeeper.authSecret" . }}
        - name: key
          mountPath: /etc/mongod/key
          readOnly: true
        {{- end }}
        {{- if include "setkeeper.tlsSecret" . }}
        - name: tls
          mountPath: /etc/mongod/tls
          readOnly: true
        {{- end }}
      {{- if and $isMember (not (include "setkeeper.native" .)) }}
      {{- include "setkeeper.keeper" . | nindent 6 }}
      {{- end }}
      {{- if (.Values.backup).secret }}
      {{- include "setkeeper.backup" . | nindent 6 }}
      {{- end }}
      {{- if or (include "setkeeper.authSecret" .) (include "setkeeper.tlsSecret" .) (.Values.backup).secret $hasTokenVolume $hasRestartProbe }}
      volumes:
      {{- if $hasTokenVolume }}
      {{- include "setkeeper.tokenVolume" . | nindent 6 }}
      {{- end }}
      {{- if $hasRestartProbe }}
      # Holds the pipe of mongod's liveness probe.
      - name: setkeeper-restart
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      {{- end }}
      {{- with include "setkeeper.authSecret" . }}
      # mongod refuses a key file that others can read, so the sidecar has its own. 256 is 0400, and 292 is 0444.
      - name: key
        {{- if include "setkeeper.keyCopy" $ }}
        emptyDir:
          medium: Memory
        {{- else }}
        secret:
          secretName: {{ . | quote }}
          defaultMode: 256
          items:
          - key: key
            path: key
        {{- end }}
      - name: keeper-key
        secret:
          secretName: {{ . | quote }}
          defaultMode: 292
          items:
          - key: key
            path: key
      {{- end }}
      {{- with include "setkeeper.tlsSecret" . }}
      - name: tls
        {{- if include "setkeeper.activeTlsSecret" $ }}
        # The files of the second Secret hide those of the first.
        projected:
          sources:
          - secret:
              name: {{ . | quote }}
          - secret:
              name: {{ include "setkeeper.activeTlsSecret" $ }}
              optional: true
        {{- else }}
        secret:
          secretName: {{ . | quote }}
        {{- end }}
          defaultMode: 292
      {{- end }}
      {{- if (.Values.backup).secret }}
      {{- include "setkeeper.backupVolumes" . | nindent 6 }}
      {{- end }}
      {{- end }}
  {{- if $isMember }}
  volumeClaimTemplates:
  - metadata:
      name: mongo-persistent-storage
    spec:
      {{- with .Values.storage.className }}
      storageClassName: {{ . | quote }}
      {{- end }}
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: {{ .Values.storage.size | quote }}
  {{- end }}
{{- end }}
