# Has the same name and volume binding mode as the default class of kind. Its volumes can grow, as those of a cloud.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: e2e.setkeeper/folder
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
# Its volumes hold no more than their size, which is at least 300Mi.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: sized
provisioner: e2e.setkeeper/folder
parameters: {disk: sized}
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
---
# Its volumes can have snapshots. They are all on one disk of the first node.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: snapshots
provisioner: e2e.setkeeper/folder
parameters: {disk: reflinks}
volumeBindingMode: WaitForFirstConsumer
allowedTopologies:
- matchLabelExpressions: [{key: kubernetes.io/hostname, values: [node-1]}]
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata:
  name: snapshots
driver: e2e.setkeeper/folder
deletionPolicy: Delete
