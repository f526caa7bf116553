apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  template:
    spec:
      initContainers:
      - name: setkeeper
        volumeMounts:
        - name: keeper-token
          mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          readOnly: true
