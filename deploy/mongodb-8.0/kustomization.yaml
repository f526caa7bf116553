# A new replica set with MongoDB 8.0: `kubectl apply -k deploy/mongodb-8.0`. Each subdirectory adds the overlay of its name.
# These directories always stay on 8.0, so applying them from a newer checkout never changes the MongoDB version of a set.
# Don't apply them to a set that runs another version: see docs/deploy/kustomize.md#pin-the-mongodb-version.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../manifests
images:
- name: mongo
  newTag: 8.0.40
