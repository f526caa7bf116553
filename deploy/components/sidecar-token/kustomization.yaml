# Gives the ServiceAccount's token only to the sidecar. With the overlay native-sidecar, use ../native-sidecar-token instead.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
- ../token-volume
patches:
- path: statefulset.yaml
