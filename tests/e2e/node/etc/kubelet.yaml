apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: 10.244.0.1
healthzBindAddress: 127.0.0.1
readOnlyPort: 0
tlsCertFile: /var/lib/kubernetes/kubelet.crt
tlsPrivateKeyFile: /var/lib/kubernetes/kubelet.key
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: true}
  x509: {clientCAFile: /var/lib/kubernetes/ca.crt}
authorization: {mode: Webhook}
cgroupDriver: cgroupfs
clusterDomain: cluster.local
# The address of the DNS server itself, not of a Service: kube-proxy occasionally loses one of two simultaneous UDP packets.
clusterDNS: [10.244.0.1]
resolvConf: /run/e2e/etc/resolv.conf
failSwapOn: false
# By default, kubelet would create a folder in the machine's /usr.
volumePluginDir: /var/lib/kubelet/plugins/flex
# Keeps all images, because there is no registry to pull them from again.
imageGCHighThresholdPercent: 100
imageGCLowThresholdPercent: 99
evictionHard: {memory.available: 200Mi, nodefs.available: 1Gi, imagefs.available: 1Gi}
# kubelet's default, except for the first report, which makes the node ready.
nodeStatusUpdateFrequency: 3s
nodeStatusReportFrequency: 5m
# A heartbeat every 4 s. The controller manager calls a node dead after 25 s without one, which is half its default.
nodeLeaseDurationSeconds: 16
# kubectl logs shows only the current file. With the default of 10Mi, three pods could not have the 100 MB of a benchmark.
containerLogMaxSize: 100Mi
