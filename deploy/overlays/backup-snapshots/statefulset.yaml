- op: test
  path: /spec/template/spec/containers/2/name
  value: backup
- op: add
  path: /spec/template/spec/containers/2/env/-
  value:
    name: SETKEEPER_BACKUP_SNAPSHOT_CLASS
    # One of `kubectl get volumesnapshotclasses`, with the driver of the members' volumes.
    value: snapshots
# The container seed has the same variables, but does not use this one.
- op: add
  path: /spec/template/spec/initContainers/1/env/-
  value:
    name: SETKEEPER_BACKUP_SNAPSHOT_CLASS
    value: snapshots
