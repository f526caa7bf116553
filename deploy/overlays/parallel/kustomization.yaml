# Starts all pods at once. An existing StatefulSet does not accept this change: see docs/deploy/modernize.md,
# "Apply the result to a running set".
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
