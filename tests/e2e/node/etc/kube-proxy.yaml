apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: /var/lib/kubernetes/kube-proxy.conf}
bindAddress: 10.244.0.1
hostnameOverride: node-1
clusterCIDR: 10.244.0.0/16
mode: iptables
# This keeps the limits of the machine unchanged.
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
