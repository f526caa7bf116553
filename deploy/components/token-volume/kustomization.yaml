# The common part of sidecar-token and native-sidecar-token. Include one of those, because this one mounts the token nowhere.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- path: statefulset.yaml
