# Our orders database. Ask Ann before touching it.

apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders
  namespace: default
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: pod-reader
rules:
  - apiGroups: [""]
    resources: [pods, services, endpoints]
    verbs: [get, list, watch]
---
kind: ClusterRoleBinding
apiVersion: rbac.authorization.k8s.io/v1
metadata:
  name: orders-pod-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: pod-reader
subjects:
  - kind: ServiceAccount
    name: orders
    namespace: default
---
apiVersion: v1
kind: Service
metadata:
  name: orders
spec:
  ports:
  - port: 27017
  clusterIP: None # headless
  publishNotReadyAddresses: true
  selector:
    app: orders
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: orders-setkeeper
rules:
# Reads the desired state of the set.
- apiGroups: [apps]
  resources: [statefulsets]
  resourceNames: [orders]
  verbs: [get, list, watch]
# Reads the pods.
- apiGroups: [""]
  resources: [pods]
  verbs: [get, list, watch]
# Writes the role label and the newest decision on its own pod. The names cover every size of the set.
- apiGroups: [""]
  resources: [pods]
  resourceNames: [
    orders-0, orders-1, orders-2, orders-3, orders-4, orders-5, orders-6, orders-7, orders-8, orders-9,
    orders-10, orders-11, orders-12, orders-13, orders-14, orders-15, orders-16, orders-17, orders-18, orders-19,
    orders-20, orders-21, orders-22, orders-23, orders-24, orders-25, orders-26, orders-27, orders-28, orders-29,
    orders-30, orders-31, orders-32, orders-33, orders-34, orders-35, orders-36, orders-37, orders-38, orders-39,
    orders-40, orders-41, orders-42, orders-43, orders-44, orders-45, orders-46, orders-47, orders-48, orders-49]
  verbs: [patch]
# Finds volumes that may hold a config. Until that is known, no set is initiated.
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list]
# Maintains the state ConfigMap.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [orders-setkeeper]
  verbs: [get, list, watch, update]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [create]
# Decides which sidecar initiates the set.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [orders-setkeeper]
  verbs: [get, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# Events, which kubectl describe shows.
- apiGroups: [""]
  resources: [events]
  verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: orders-setkeeper
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: orders-setkeeper
subjects:
- kind: ServiceAccount
  name: orders
  namespace: default
---
apiVersion: v1
kind: Service
metadata:
  name: orders-primary
spec:
  ports:
  - name: mongodb
    port: 27017
  selector:
    setkeeper.io/role: primary
    app: orders
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: orders
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: orders
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: orders
spec:
  podSelector:
    matchLabels:
      app: orders
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          setkeeper.io/client: "true"
    ports:
    - port: 27017
    # In Istio's ambient mode, every connection from the mesh arrives at this port.
    - port: 15008
  # In Istio's ambient mode, the kubelet's probes and hooks come from this address.
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: orders
  labels: {team: shop}
spec:
  serviceName: "orders" # the Service above
  replicas: 3
  selector:
    matchLabels:
      app: orders
  template:
    metadata:
      labels:
        app: orders
        environment: test
      annotations:
        prometheus.io/scrape: 'false'
    spec:
      serviceAccountName: orders
      automountServiceAccountToken: true
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: orders
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app: orders
      containers:
        - name: mongo
          image: mongo:4.4
          command:
            - mongod
          args:
            - "--replSet=rs0"
            - "--bind_ip=0.0.0.0" # for all
            - --wiredTigerCacheSizeGB
            - '0.5'
            # faster, we thought
          ports:
            - containerPort: 27017
          resources:
            requests: {cpu: 500m, memory: 1Gi}
          readinessProbe:
            tcpSocket:
              port: 27017
            periodSeconds: 2
            timeoutSeconds: 5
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
            terminationGracePeriodSeconds: 1
          lifecycle:
            preStop:
              httpGet:
                # Without a slash: older kubelets put one before it themselves, and //prestop leads nowhere.
                path: prestop
                port: 8427
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: data
              mountPath: /data/db
            - name: setkeeper-restart
              mountPath: "/run/setkeeper"
              readOnly: true
        # Keeps the members.
        - name: keeps-members
          image: setkeeper/keeper:1.0
          env:
            - name: KUBERNETES_POD_LABELS
              value: "app=orders,environment=test"
            - name: KUBERNETES_SERVICE_NAME
              value: "orders"
            - name: SIDECAR_SLEEP_SECONDS
              value: "10"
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
            mountPath: "/run/setkeeper"
        - name: metrics # somebody else's
          image: exporter:1.0
          args: [--port, "9216"]
      volumes:
      - name: setkeeper-restart
        emptyDir:
          medium: Memory
          sizeLimit: "1Mi"
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        storageClassName: ssd
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 2Gi
