# deploy/overlays/parallel with MongoDB 8.0.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../overlays/parallel
images:
- name: mongo
  newTag: 8.0.40
