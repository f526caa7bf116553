apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: glusterfs.setkeeper.io
spec:
  # Every node reaches every volume, so nothing has to be attached.
  attachRequired: false
  podInfoOnMount: false
  # The kubelet asks for the mounts of running pods periodically. So a volume whose client has died is mounted again, and
  # the pod's containers find it when they restart.
  requiresRepublish: true
  # A volume belongs to a group of its own, which its pods get. Kubernetes changes no owners.
  fsGroupPolicy: None
  # Only PersistentVolumes, which administrators control. Pods can't name servers and mount options themselves.
  volumeLifecycleModes:
  - Persistent
