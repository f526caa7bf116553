# Gives the ServiceAccount's token only to the sidecar of the overlay native-sidecar.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
- ../token-volume
patches:
- path: statefulset.yaml
