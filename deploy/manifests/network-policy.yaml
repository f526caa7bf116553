# Limits the connections to the pods. Allowed are the pods of this namespace (members, sidecars, clients), and those of
# namespaces with the label:
#   kubectl label namespace shop setkeeper.io/client=true --field-manager=flux-client-side-apply
# The kubelet's probes and hooks always pass. The sidecar's port is closed to pods: the overlay `monitoring` opens it to Prometheus.
# docs/deploy/networking.md says how to allow further ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongo
spec:
  podSelector:
    matchLabels:
      role: mongo
      environment: test
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          setkeeper.io/client: "true"
    ports:
    - port: 27017
    # In Istio's ambient mode, every connection from the mesh arrives at this port.
    - port: 15008
  # In Istio's ambient mode, the kubelet's probes and hooks come from this address.
  - from:
    - ipBlock:
        cidr: 169.254.7.127/32
