# Has the same name and volume binding mode as the default class of kind.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: standard
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: e2e.setkeeper/folder
volumeBindingMode: WaitForFirstConsumer
