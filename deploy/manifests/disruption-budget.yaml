# Generated from statefulset.yaml. To change it, add a patch to your own kustomization.yaml.

# A drain must not stop a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: mongo
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      environment: test
      role: mongo
