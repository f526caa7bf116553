# Apply this to another Kubernetes cluster than production's. It needs two Secrets with restic's
# variables, such as RESTIC_PASSWORD, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY:
#   %1$s-source    for the set's repository, with keys that may only read
#   %1$s-isolated  for the isolated repository, with a password of its own
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: %2$s
spec:
  accessModes: [ReadWriteOnce]%3$s
  resources:
    requests:
      storage: %4$s
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: %2$s
spec:
  schedule: %5$s
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 3600
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      # The next run completes whatever this one leaves unfinished.
      backoffLimit: 0
      activeDeadlineSeconds: 86400
      # A failed Job keeps alerts such as KubeJobFailed firing until it is deleted.
      ttlSecondsAfterFinished: 3600
      template:
        # The proxy of a service mesh would keep the pod from finishing.
        metadata:
          labels:
            sidecar.istio.io/inject: "false"
          annotations:
            linkerd.io/inject: disabled
            # An eviction would discard a long restore test.
            karpenter.sh/do-not-disrupt: "true"
        spec:
          restartPolicy: Never
          # A pod on a dead node would never terminate, and no further run would start.
          terminationGracePeriodSeconds: 0
          automountServiceAccountToken: false
          enableServiceLinks: false%12$s
          initContainers:
          - %6$s
          containers:
          - name: pull
            image: %7$s
            command: [/opt/setkeeper/java/bin/java, "@/opt/setkeeper/backup"]
            args: [%8$s]
            workingDir: /work
            terminationMessagePolicy: FallbackToLogsOnError
            env:
%9$s
            envFrom:
            - secretRef: {name: %1$s-source}
            - prefix: %10$s
              secretRef: {name: %1$s-isolated}
            resources:
              requests: {cpu: 50m, memory: %11$s}
              limits: {memory: 2560Mi}
            securityContext:
              runAsNonRoot: true%13$s
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
              capabilities:
                drop: [ALL]
              seccompProfile:
                type: RuntimeDefault
            volumeMounts:
            - {name: backup-program, mountPath: /opt/setkeeper, readOnly: true}
            - {name: work, mountPath: /work}
            - {name: ca, mountPath: /etc/setkeeper/ca, readOnly: true}
          volumes:
          - name: backup-program
            emptyDir: {}
          - name: work
            persistentVolumeClaim: {claimName: %2$s}
          # For a private CA, add ca.crt to a Secret, and RESTIC_CACERT with the path of that file.
          - name: ca
            projected:
              sources:
              - secret: {name: %1$s-source, optional: true, items: [{key: ca.crt, path: source.crt}]}
              - secret: {name: %1$s-isolated, optional: true, items: [{key: ca.crt, path: isolated.crt}]}
