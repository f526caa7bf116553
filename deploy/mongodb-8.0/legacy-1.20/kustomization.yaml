# deploy/overlays/legacy-1.20 with MongoDB 8.0.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../overlays/legacy-1.20
images:
- name: mongo
  newTag: 8.0.40
