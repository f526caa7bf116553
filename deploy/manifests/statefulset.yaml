apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  serviceName: mongo
  # Use an odd number. Four members survive the loss of only one, like three.
  replicas: 3
  selector:
    matchLabels:
      role: mongo
      environment: test
  template:
    metadata:
      labels:
        role: mongo
        environment: test
    spec:
      serviceAccountName: mongo-setkeeper
      # Lets mongod's group use the volume. The kubelet changes the files only if the volume's root directory has another
      # group, because this takes long with many files.
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
      # Time for the primary to step down and for mongod to shut down. A secondary quiesces for 15 s before it exits.
      terminationGracePeriodSeconds: 60
      # Spreads the members over nodes and zones, if there are enough. overlays/zones makes this mandatory.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  role: mongo
                  environment: test
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            role: mongo
            environment: test
      containers:
      - name: mongo
        # Has no version, so that applying this file again does not downgrade a running set. Install a
        # new set from ../mongodb-8.0, or name the version that you run (5.0 or later; 4.4 for an existing set).
        # Kustomizations select it by this short name, which CRI-O may reject. Add newName: docker.io/library/mongo to yours.
        image: mongo
        command:
        - mongod
        - "--replSet"
        - rs0
        # If the pods have IPv6 addresses, mongod also needs --ipv6: see overlays/ipv6.
        - "--bind_ip_all"
        # These two parameters let a secondary detect sooner that the primary's node has failed.
        - "--setParameter=oplogNetworkTimeoutBufferSeconds=1"
        - "--setParameter=oplogFetcherSteadyStateMaxFetcherRestarts=0"
        # For authentication, add --keyFile with a copy of the key that only mongod's user can read. mongod refuses the
        # file of a Secret, because fsGroup lets the group read it. For TLS, add --tlsMode requireTLS,
        # --tlsCertificateKeyFile and --tlsCAFile. docs/deploy/kustomize.md says how to print these manifests with both.
        ports:
        - name: mongodb
          containerPort: 27017
        # Checks that mongod listens. The sidecar's probe reports whether the rollout may continue with the next pod.
        readinessProbe:
          tcpSocket:
            port: 27017
          periodSeconds: 2
          timeoutSeconds: 5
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
          # A stalled mongod can't shut down, so it is killed.
          terminationGracePeriodSeconds: 1
        # The sidecar's preStop hook. It returns when mongod may shut down: after the primary has stepped down, or after
        # the member was removed.
        lifecycle:
          preStop:
            httpGet:
              # No leading slash: older kubelets add one themselves, and the path //prestop does not exist.
              path: prestop
              port: 8427
        # If mongod fails, the kubelet copies the end of its log to the pod's status. The sidecar reads the reason there.
        terminationMessagePolicy: FallbackToLogsOnError
        # What the Pod Security Standard "restricted" demands. 999 is the user in MongoDB's image. It must own the data:
        # for a set whose mongods ran as root, see docs/deploy/adopt.md#volumes-owned-by-root.
        securityContext:
          runAsUser: 999
          runAsNonRoot: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
        volumeMounts:
        - name: mongo-persistent-storage
          mountPath: /data/db
        - name: setkeeper-restart
          mountPath: /run/setkeeper
          readOnly: true
      - name: setkeeper
        image: localhost/setkeeper/keeper:0.1.0-SNAPSHOT
        env:
        - name: MONGO_SIDECAR_POD_LABELS
          value: "role=mongo,environment=test"
        - name: KUBERNETES_MONGO_SERVICE_NAME
          value: mongo
        # For authentication, add MONGODB_USERNAME and MONGODB_PASSWORD from a Secret, and SETKEEPER_KEY_FILE. For TLS,
        # add MONGO_SSL_ENABLED "true", MONGO_TLS_CA and MONGO_TLS_CERT. See docs/security/authentication.md and docs/security/tls.md.
        ports:
        - name: setkeeper
          containerPort: 8427
        readinessProbe:
          httpGet:
            path: /readyz
            port: 8427
          periodSeconds: 1
          timeoutSeconds: 5
        livenessProbe:
          httpGet:
            path: /healthz
            port: 8427
          initialDelaySeconds: 300
          periodSeconds: 10
          timeoutSeconds: 5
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
        - name: setkeeper-restart
          mountPath: /run/setkeeper
      volumes:
      # Holds the pipe of mongod's liveness probe.
      - name: setkeeper-restart
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
  volumeClaimTemplates:
  - metadata:
      name: mongo-persistent-storage
    spec:
      # This uses the cluster's default class. To use another one, add storageClassName.
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 100Gi
