- op: remove
  path: /spec/template/spec/topologySpreadConstraints/0/minDomains
- op: add
  path: /spec/template/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution/-
  value:
    topologyKey: topology.kubernetes.io/zone
    labelSelector:
      matchLabels:
        role: mongo
        environment: test
