# Gives the Services addresses of both families. For a running set, roll out the overlay `ipv6` first: see docs/deploy/networking.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
bases:
- ../ipv6
patchesJson6902:
- target:
    version: v1
    kind: Service
    name: mongo
  path: service.yaml
- target:
    version: v1
    kind: Service
    name: mongo-primary
  path: service.yaml
