# deploy/overlays/dual-stack with MongoDB 8.0.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../overlays/dual-stack
images:
- name: mongo
  newTag: 8.0.40
