# A new replica set with MongoDB 8.0: `kubectl apply -k deploy/mongodb-8.0`. Each folder below adds the overlay of its name.
# These folders always stay on 8.0, so applying them from a newer checkout never changes the release of a set.
# Don't apply them to a set that runs another release: see docs/deploy/kustomize.md#pin-the-mongodb-version.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../manifests
images:
- name: mongo
  newTag: 8.0.23
