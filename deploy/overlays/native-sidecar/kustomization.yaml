# For clusters whose nodes all run Kubernetes 1.29 or later. Nodes may be three minor versions older than the API
# server, so it fits every cluster from 1.32 on. Setkeeper runs as a native sidecar, which is an init container that
# keeps running. It starts before mongod and stops after it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../manifests
patchesJson6902:
- target:
    group: apps
    version: v1
    kind: StatefulSet
    name: mongo
  path: statefulset.yaml
