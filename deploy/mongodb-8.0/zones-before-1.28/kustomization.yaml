# deploy/overlays/zones-before-1.28 with MongoDB 8.0.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../overlays/zones-before-1.28
images:
- name: mongo
  newTag: 8.0.40
