# Our orders database. Ask Ann before touching it.

apiVersion: v1
kind: ServiceAccount
metadata:
  name: orders
  namespace: default
---
apiVersion: rbac.authorization.k8s.io/v1beta1
kind: ClusterRole
metadata:
  name: pod-reader
rules:
  - apiGroups: [""]
    resources: [pods, services, endpoints]
    verbs: [get, list, watch]
---
kind: ClusterRoleBinding
apiVersion: rbac.authorization.k8s.io/v1beta1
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
  annotations:
    service.alpha.kubernetes.io/tolerate-unready-endpoints: "true"
spec:
  ports:
  - port: 27017
  clusterIP: None # headless
  selector:
    app: orders
---
apiVersion: apps/v1beta2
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
      terminationGracePeriodSeconds: 30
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
            - --nojournal # faster, we thought
          ports:
            - containerPort: 27017
          resources:
            requests: {cpu: 500m, memory: 1Gi}
          volumeMounts:
            - name: data
              mountPath: /data/db
        # Keeps the members.
        - name: keeps-members
          image: morphy/k8s-mongo-sidecar
          env:
            - name: KUBERNETES_POD_LABELS
              value: "app=orders,environment=test"
            - name: KUBERNETES_SERVICE_NAME
              value: "orders"
            - name: SIDECAR_SLEEP_SECONDS
              value: "10"
        - name: metrics # somebody else's
          image: exporter:1.0
          args: [--port, "9216"]
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        storageClassName: ssd
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 2Gi
