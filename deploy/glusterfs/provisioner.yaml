apiVersion: apps/v1
kind: Deployment
metadata:
  name: provisioner
  namespace: setkeeper-glusterfs
spec:
  # One is enough: volumes that are mounted do not need it. It may be restarted at any moment.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: setkeeper-glusterfs-provisioner
  template:
    metadata:
      labels:
        app: setkeeper-glusterfs-provisioner
    spec:
      serviceAccountName: provisioner
      containers:
      - name: provisioner
        image: localhost/setkeeper/glusterfs:0.1.0-SNAPSHOT
        args:
        - provisioner
        # To serve StorageClasses with another provisioner name as well, add SETKEEPER_PROVISIONERS with all names and commas
        # between them. The default is kubernetes.io/glusterfs.
        resources:
          requests:
            cpu: 10m
            memory: 128Mi
          limits:
            memory: 256Mi
        securityContext:
          runAsUser: 65532
          runAsGroup: 65532
          runAsNonRoot: true
          readOnlyRootFilesystem: true
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          seccompProfile:
            type: RuntimeDefault
