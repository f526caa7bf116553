# Allows Prometheus to reach the metrics port, if it runs in the namespace monitoring.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongo-metrics
spec:
  podSelector:
    matchLabels:
      role: mongo
      environment: test
  policyTypes:
  - Ingress
  ingress:
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
    ports:
    - port: 8427
