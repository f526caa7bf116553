# The overlay `zones` for Kubernetes before 1.28, which ignores or refuses minDomains. Each member gets a zone of its own, or
# it is not scheduled. So the set can't have more members than the cluster has zones.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../zones
patchesJson6902:
- target:
    group: apps
    version: v1
    kind: StatefulSet
    name: mongo
  path: statefulset.yaml
