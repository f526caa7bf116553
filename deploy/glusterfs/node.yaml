apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node
  namespace: setkeeper-glusterfs
spec:
  selector:
    matchLabels:
      app: setkeeper-glusterfs-node
  template:
    metadata:
      labels:
        app: setkeeper-glusterfs-node
    spec:
      serviceAccountName: node
      priorityClassName: system-node-critical
      # Volumes are mounted in the namespaces of the host's process 1, so that they outlive this pod.
      hostPID: true
      # Volumes are needed on every node that runs pods.
      tolerations:
      - operator: Exists
      containers:
      - name: driver
        image: localhost/setkeeper/glusterfs:0.1.0-SNAPSHOT
        args:
        - node
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        # If your kubelets have a directory other than /var/lib/kubelet, name it in KUBELET_FOLDER and in the paths below.
        resources:
          requests:
            cpu: 10m
            memory: 128Mi
          limits:
            memory: 256Mi
        securityContext:
          # Entering the host's namespaces requires these privileges.
          privileged: true
          runAsUser: 0
          readOnlyRootFilesystem: true
        volumeMounts:
        - name: socket
          mountPath: /var/lib/kubelet/plugins/glusterfs.setkeeper.io
        - name: registry
          mountPath: /var/lib/kubelet/plugins_registry
      volumes:
      # The driver's socket.
      - name: socket
        hostPath:
          path: /var/lib/kubelet/plugins/glusterfs.setkeeper.io
          type: DirectoryOrCreate
      # The directory in which the kubelet looks for drivers.
      - name: registry
        hostPath:
          path: /var/lib/kubelet/plugins_registry
          type: DirectoryOrCreate
