# For three or more zones, from Kubernetes 1.28 on. Each member gets its own node, and the members are spread evenly over at
# least three zones, or they are not scheduled. The sidecars may read nodes, and each member's zone becomes a tag.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../manifests
resources:
- nodes.yaml
patchesJson6902:
- target:
    group: apps
    version: v1
    kind: StatefulSet
    name: mongo
  path: statefulset.yaml
