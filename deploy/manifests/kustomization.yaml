# The base: a replica set of three members. `kubectl apply -k deploy/mongodb-8.0` installs it with a version of MongoDB, in the
# namespace default, on Kubernetes 1.21 or later. To use another namespace, set it in your own kustomization.yaml (docs/deploy/kustomize.md),
# which also changes the RoleBinding; `-n` does not. Each overlay next to this directory changes one thing.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- access.yaml
- services.yaml
- network-policy.yaml
- disruption-budget.yaml
- statefulset.yaml
