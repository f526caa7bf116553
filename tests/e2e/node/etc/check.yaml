# The objects of `e2e/cluster check`: three pods with volumes that do not run as root, and a pod that never gets ready. Their
# headless Service also has DNS names for pods that are not ready.
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: web}
  ports: [{name: http, port: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: any}
spec:
  selector: {app: web}
  ports: [{name: http, port: 80, targetPort: 8080}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  serviceName: web
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1000, runAsNonRoot: true, fsGroup: 1000}
      containers:
      - name: web
        image: localhost/busybox:e2e
        args: [-c, "echo $HOSTNAME starts; echo $HOSTNAME >>/data/index.html; exec httpd -f -p 8080 -h /data"]
        readinessProbe: {httpGet: {path: /index.html, port: 8080}, periodSeconds: 1}
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      storageClassName: standard
      resources: {requests: {storage: 1Gi}}
---
apiVersion: v1
kind: Pod
metadata: {name: never-ready, labels: {app: web}}
spec:
  hostname: never-ready
  subdomain: web
  terminationGracePeriodSeconds: 1
  containers:
  - name: web
    image: localhost/busybox:e2e
    args: [-c, "trap exit TERM; while :; do sleep 1; done"]
    readinessProbe: {exec: {command: ["false"]}, periodSeconds: 1}
