apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mongo
spec:
  template:
    spec:
      containers:
      # Keeps mongod first, because Kustomize moves the patched containers to the front.
      - name: mongo
      - name: setkeeper
        volumeMounts:
        - name: keeper-token
          mountPath: /var/run/secrets/kubernetes.io/serviceaccount
          readOnly: true
