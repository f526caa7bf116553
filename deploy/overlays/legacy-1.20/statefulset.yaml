- op: remove
  path: /spec/template/spec/containers/0/livenessProbe/terminationGracePeriodSeconds
