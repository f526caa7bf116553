# Generated from statefulset.yaml. To change it, add a patch to your own kustomization.yaml.
# The governing Service gives each member its stable name, such as mongo-0.mongo.NAMESPACE.svc.cluster.local.

apiVersion: v1
kind: Service
metadata:
  name: mongo
  labels:
    name: mongo
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
  - name: mongodb
    port: 27017
  selector:
    role: mongo
    environment: test
---
# For clients that can't follow a replica set by themselves.
# It selects by the label setkeeper.io/role, which the sidecar sets.
apiVersion: v1
kind: Service
metadata:
  name: mongo-primary
spec:
  ports:
  - name: mongodb
    port: 27017
  selector:
    setkeeper.io/role: primary
    environment: test
    role: mongo
