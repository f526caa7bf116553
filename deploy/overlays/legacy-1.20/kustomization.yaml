# For Kubernetes 1.20: policy/v1 and a probe's own grace period exist only since 1.21. This overlay and the others use
# `bases` and `patchesJson6902`, because both kubectl 1.20 and current versions support them.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../manifests
patchesJson6902:
- target:
    group: policy
    version: v1
    kind: PodDisruptionBudget
    name: mongo
  path: disruption-budget.yaml
- target:
    group: apps
    version: v1
    kind: StatefulSet
    name: mongo
  path: statefulset.yaml
