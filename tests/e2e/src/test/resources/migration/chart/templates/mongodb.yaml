apiVersion: v1
kind: Secret
metadata: {name: mongodb}
stringData:
  mongodb-root-password: {{ quote .Values.password }}
  mongodb-replica-set-key: {{ quote .Values.key }}
{{- range $name, $component := dict "mongodb" "mongodb" "mongodb-arbiter" "arbiter" }}
{{- $selector := dict "app.kubernetes.io/name" "mongodb" "app.kubernetes.io/instance" $.Release.Name "app.kubernetes.io/component" $component }}
{{- $labels := merge (dict "helm.sh/chart" (print "mongodb-" $.Chart.Version)) $selector }}
{{- $isArbiter := eq $component "arbiter" }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}-headless, labels: {{ toJson $labels }}}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports: [{name: mongodb, port: 27017}]
  selector: {{ toJson $selector }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name }}, labels: {{ toJson $labels }}}
spec:
  replicas: {{ ternary 1 2 $isArbiter }}
  serviceName: {{ $name }}-headless
  selector: {matchLabels: {{ toJson $selector }}}
  template:
    metadata: {labels: {{ toJson $labels }}}
    spec:
      terminationGracePeriodSeconds: 5
      securityContext: {runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001, runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
      initContainers:
      # In Bitnami's image, a script writes these files.
      - name: setup
        image: localhost/busybox:e2e
        args:
        - -ec
        - |
          umask 077
          mkdir -p /bitnami/mongodb/data/db
          cd /opt/bitnami/mongodb/conf
          echo "$MONGODB_REPLICA_SET_KEY" >keyfile
          cat >mongodb.conf <<END
          storage: {dbPath: /bitnami/mongodb/data/db}
          net: {bindIpAll: true, unixDomainSocket: {enabled: false}}
          replication: {replSetName: $MONGODB_REPLICA_SET_NAME}
          security: {authorization: enabled, keyFile: $PWD/keyfile}
          END
        securityContext: &restricted {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
        env: &variables
        - {name: BITNAMI_DEBUG, value: "false"}
        - {name: MONGODB_REPLICA_SET_NAME, value: rs0}
        - {name: MONGODB_INITIAL_PRIMARY_HOST, value: mongodb-0.mongodb-headless.{{ $.Release.Namespace }}.svc.cluster.local}
        - name: MONGODB_REPLICA_SET_KEY
          valueFrom: {secretKeyRef: {name: mongodb, key: mongodb-replica-set-key}}
        {{- if $isArbiter }}
        - {name: MONGODB_REPLICA_SET_MODE, value: arbiter}
        {{- else }}
        - {name: MONGODB_ROOT_USER, value: root}
        - name: MONGODB_ROOT_PASSWORD
          valueFrom: {secretKeyRef: {name: mongodb, key: mongodb-root-password}}
        {{- end }}
        volumeMounts: &mounts
        - {name: datadir, mountPath: /bitnami/mongodb}
        - {name: empty-dir, mountPath: /opt/bitnami/mongodb/conf}
      containers:
      - name: {{ $name }}
        image: {{ $.Values.image }}
        command: [mongod, --config=/opt/bitnami/mongodb/conf/mongodb.conf]
        ports: [{name: mongodb, containerPort: 27017}]
        readinessProbe: {tcpSocket: {port: mongodb}, periodSeconds: 2}
        resources: {requests: {cpu: 50m}}
        securityContext: *restricted
        env: *variables
        # The test deletes this ConfigMap to keep a killed container from restarting.
        envFrom: [{configMapRef: {name: may-start}}]
        volumeMounts: *mounts
      volumes:
      - {name: empty-dir, emptyDir: {}}
  {{- if $isArbiter }}
      - {name: datadir, emptyDir: {}}
  {{- else }}
  volumeClaimTemplates:
  - metadata: {name: datadir}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Gi}}}
  {{- end }}
{{- end }}
