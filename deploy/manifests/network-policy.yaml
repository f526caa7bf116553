# Generated from statefulset.yaml. To change it, add a patch to your own kustomization.yaml.
# To admit the clients of another namespace:
#   kubectl label namespace shop setkeeper.io/client=true --field-manager=flux-client-side-apply
# The overlay `monitoring` opens the sidecar's port. docs/deploy/networking.md says how to allow further ports.

# Only pods in the same namespace, and in namespaces with the label setkeeper.io/client: "true", can connect to the mongods.
# Label the namespaces of your clients. Prometheus needs a policy of its own.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: mongo
spec:
  podSelector:
    matchLabels:
      environment: test
      role: mongo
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
