# Takes backups, and verifies every night that they can be restored. Create the Secret mongo-backup first: docs/backup/configure.md says what
# it must contain.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../../manifests
patchesJson6902:
- target:
    group: apps
    version: v1
    kind: StatefulSet
    name: mongo
  path: statefulset.yaml
