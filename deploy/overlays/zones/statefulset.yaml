- op: remove
  path: /spec/template/spec/affinity/podAntiAffinity/preferredDuringSchedulingIgnoredDuringExecution
- op: add
  path: /spec/template/spec/affinity/podAntiAffinity/requiredDuringSchedulingIgnoredDuringExecution
  value:
  - topologyKey: kubernetes.io/hostname
    labelSelector:
      matchLabels:
        role: mongo
        environment: test
- op: replace
  path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable
  value: DoNotSchedule
# Without this, the scheduler spreads over the zones that have nodes now, even if that is only one.
- op: add
  path: /spec/template/spec/topologySpreadConstraints/0/minDomains
  value: 3
