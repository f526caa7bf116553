# The alerts for the replica sets that Setkeeper manages, in Prometheus' format (rule_files). docs/operate/monitoring.md describes
# each one. The label `statefulset` is the pod's name without its ordinal.
groups:
- name: setkeeper
  rules:
  - alert: SetkeeperNoPrimary
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_primary_known, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 0
      unless
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_joining, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: The replica set {{ $labels.namespace }}/{{ $labels.statefulset }} has no primary
      description: >-
        All writes fail. This command says what the set waits for, and how to continue if most members are permanently lost:
        setkeeper explain --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperNoPrimary)

  # An idle primary writes a no-op every 10 to 20 seconds. The sidecar that has seen the latest commit speaks for the set, and `>= 0`
  # leaves out those that have seen none.
  - alert: SetkeeperNoMajorityWrites
    expr: |-
      min by (cluster, namespace, statefulset) (
        label_replace(setkeeper_majority_commit_age_seconds >= 0, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) > 30
      unless
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_joining, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 30s
    labels:
      severity: critical
    annotations:
      summary: The replica set {{ $labels.namespace }}/{{ $labels.statefulset }} can't commit majority writes
      description: >-
        A majority has acknowledged no write for {{ $value | humanizeDuration }}. This command says why:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperNoMajorityWrites)

  - alert: SetkeeperMemberImpaired
    expr: |-
      max by (cluster, namespace, statefulset, pod, condition) (
        label_replace(setkeeper_member_condition, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The mongod of {{ $labels.namespace }}/{{ $labels.pod }} has the condition {{ $labels.condition }}
      description: >-
        It runs, but does not work as it should. This command gives the cause and the remedy:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperMemberImpaired)

  # The source of a migration may be working, although the pods don't reach it.
  - alert: SetkeeperSourceUnavailable
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_primary_known, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 0
      and
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_joining, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
      unless
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The pods of {{ $labels.namespace }}/{{ $labels.statefulset }} see no primary in the source of their migration
      description: >-
        They neither replicate nor take backups. This command says why:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperSourceUnavailable)

  # Both sites raise the alerts about a standby, because either one may be lost together with its Prometheus.
  - alert: SetkeeperStandbyLagging
    expr: |-
      min by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_lag_seconds >= 0, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) > 60
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The standby is {{ $value | humanizeDuration }} behind, as seen from {{ $labels.namespace }}/{{ $labels.statefulset }}
      description: >-
        A promotion would lose the writes of that time. This command shows the lag of each member:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperStandbyLagging)

  - alert: SetkeeperStandbyDisconnected
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_state{state="disconnected"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
      unless
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_state{state=~"replicating|switching|fenced"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The standby is disconnected from the active site, as seen from {{ $labels.namespace }}/{{ $labels.statefulset }}
      description: >-
        It receives no writes. Either site, or the network between them, may have failed. Run this command on both sites:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperStandbyDisconnected)

  - alert: SetkeeperStandbyNotSynced
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_state{state="syncing"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
      unless
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_state{state="replicating"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 6h
    labels:
      severity: warning
    annotations:
      summary: The standby has no usable data, as seen from {{ $labels.namespace }}/{{ $labels.statefulset }}
      description: >-
        Its initial sync has not finished, or its members are too stale to catch up. This command shows their states:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperStandbyNotSynced)

  - alert: SetkeeperStandbyMissing
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_state{state="missing"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: The replica set {{ $labels.namespace }}/{{ $labels.statefulset }} has lost its standby
      description: >-
        No other site has the current data. This command says how to get a standby again, or continue without one:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperStandbyMissing)

  - alert: SetkeeperSiteFenced
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_state{state="fenced"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The site {{ $labels.namespace }}/{{ $labels.statefulset }} is fenced, because the other site was promoted
      description: >-
        It may have writes that the active site lacks. This command says how to save them, and make it the standby:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperSiteFenced)

  - alert: SetkeeperSiteSwitchStuck
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby_state{state="switching"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: The switch between {{ $labels.namespace }}/{{ $labels.statefulset }} and its other site has not finished
      description: >-
        The standby still has votes, so writes may depend on both sites. This command says how to continue or reverse the switch:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperSiteSwitchStuck)

  # Some sets never have a vote to spare, such as those with two members. So a voter must be unavailable, too.
  - alert: SetkeeperNoVoterToSpare
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_voters_spare, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) <= 0
      and
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_voters_unhealthy, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) > 0
      unless
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_standby, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The replica set {{ $labels.namespace }}/{{ $labels.statefulset }} can't lose another voter
      description: >-
        A voter is unavailable. If one more fails, the set can't acknowledge writes by a majority. This command says which one it is:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperNoVoterToSpare)

  # A node that restarts is back within minutes. A pod that waits for the node of its volume has no label `member_node`.
  - alert: SetkeeperNodeDead
    expr: |-
      min by (cluster, namespace, statefulset, member, member_node) (
        label_replace(setkeeper_node_dead_timestamp_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      )
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: >-
        The node {{ with $labels.member_node }}{{ . }}{{ else }}with the volume{{ end }} of
        {{ $labels.namespace }}/{{ $labels.member }} has been unavailable since {{ $value | humanizeTimestamp }}
      description: |-
        The member does not come back without that node, unless you intervene.
        If its volume is local: setkeeper replace pod/{{ $labels.member }} --context CONTEXT -n {{ $labels.namespace }}
        {{- with $labels.member_node }}
        If its volume can follow it, make sure that the machine is really off, or two mongods may write to one volume.
        Then: kubectl taint node {{ . }} node.kubernetes.io/out-of-service=off:NoExecute
        When the node is back: kubectl taint node {{ . }} node.kubernetes.io/out-of-service-
        {{- end }}
        This command says which applies: setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperNodeDead)

  - alert: SetkeeperOwnNameUnreachable
    expr: max by (cluster, namespace, pod) (setkeeper_own_name_unreachable) == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The pod {{ $labels.namespace }}/{{ $labels.pod }} can't connect to its own routable name
      description: >-
        Open connections may still work, but after a restart its member may not find the set. An Event has the cause:
        kubectl get events --context CONTEXT -n {{ $labels.namespace }}
        (docs/operate/monitoring.md, SetkeeperOwnNameUnreachable)

  # A set that grows or shrinks passes through two voters.
  - alert: SetkeeperSinglePointOfFailure
    expr: |-
      max by (cluster, namespace, statefulset, kind, name) (
        label_replace(setkeeper_single_point_votes{kind!="drain"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      )
    for: 1h
    labels:
      severity: warning
    annotations:
      summary: >-
        The replica set {{ $labels.namespace }}/{{ $labels.statefulset }} can't lose the {{ $labels.kind }} {{ $labels.name }}
      description: >-
        It has {{ $value }} of the votes, and without them the set can't acknowledge writes by a majority. Spread three or more
        voters with data over three {{ $labels.kind }}s. This command moves a vote if another one has room, or says what is missing:
        setkeeper spread --context CONTEXT -n {{ $labels.namespace }} statefulset/{{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperSinglePointOfFailure)

  # A node that the set can never lose has the alert above. The sidecars can't read PodDisruptionBudgets.
  - alert: SetkeeperDrainWouldStopWrites
    expr: |-
      max by (cluster, namespace, statefulset, name) (
        label_replace(setkeeper_single_point_votes{kind="drain"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      )
      unless
      max by (cluster, namespace, statefulset, name) (
        label_replace(setkeeper_single_point_votes{kind="node"}, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      )
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: >-
        A drain of the node {{ $labels.name }} would stop the writes of the replica set
        {{ $labels.namespace }}/{{ $labels.statefulset }}
      description: >-
        A voter on another node is unavailable. Bring it back first. This command says which one it is, and whether a
        PodDisruptionBudget blocks the drain:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperDrainWouldStopWrites)

  # A member that a backup locks is behind. It gets as long to catch up as the lock has lasted.
  - alert: SetkeeperMemberLags
    expr: |-
      label_replace(setkeeper_lag_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+") > 60
      unless on (cluster, namespace, pod) setkeeper_standby == 1
      unless on (cluster, namespace, pod)
      time() - setkeeper_backup_lock_timestamp_seconds < setkeeper_backup_lock_duration_seconds + 120
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: >-
        {{ $labels.pod }} is {{ $value | humanizeDuration }} behind the primary of the replica set
        {{ $labels.namespace }}/{{ $labels.statefulset }}
      description: >-
        It can't take over, and reads from it are stale. This command shows the lag of each member:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperMemberLags)

  # An oplog that is not full yet is short, too.
  - alert: SetkeeperOplogShort
    expr: |-
      min by (cluster, namespace, statefulset) (
        label_replace(setkeeper_oplog_window_seconds and setkeeper_oplog_full == 1, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) < 8 * 3600
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: >-
        The oplog of the replica set {{ $labels.namespace }}/{{ $labels.statefulset }} covers only
        {{ $value | humanizeDuration }}
      description: >-
        A member that is unavailable for longer needs an initial sync. This command prints how to enlarge the oplog:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperOplogShort)

  - alert: SetkeeperDiskSpaceLow
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_disk_used_bytes / setkeeper_disk_size_bytes, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) >= 0.85
    for: 2m
    labels:
      severity: warning
    annotations:
      summary: A volume of {{ $labels.namespace }}/{{ $labels.statefulset }} is {{ $value | humanizePercentage }} full
      description: >-
        mongod crashes on a full volume, and the members fill up together. This command prints how to expand the volumes:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperDiskSpaceLow)

  - alert: SetkeeperDiskAlmostFull
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_disk_used_bytes / setkeeper_disk_size_bytes, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) >= 0.95
    for: 1m
    labels:
      severity: critical
    annotations:
      summary: A volume of {{ $labels.namespace }}/{{ $labels.statefulset }} is {{ $value | humanizePercentage }} full
      description: >-
        mongod crashes on a full volume, and the members fill up together. This command prints how to expand the volumes:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperDiskAlmostFull)

  - alert: SetkeeperDiskFillingUp
    expr: |-
      min by (cluster, namespace, statefulset) (
        label_replace(setkeeper_disk_until_full_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) < 3 * 86400
    for: 1h
    labels:
      severity: warning
    annotations:
      summary: A volume of {{ $labels.namespace }}/{{ $labels.statefulset }} will be full in {{ $value | humanizeDuration }}
      description: >-
        mongod crashes on a full volume, and the members fill up together. This command prints how to expand the volumes:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperDiskFillingUp)

  - alert: SetkeeperConnectionsHigh
    expr: |-
      label_replace(
        setkeeper_connections / (setkeeper_connections + setkeeper_connections_available),
        "statefulset", "$1", "pod", "(.+)-[0-9]+"
      ) > 0.8
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: The mongod of {{ $labels.namespace }}/{{ $labels.pod }} uses {{ $value | humanizePercentage }} of its connections
      description: >-
        At the limit, mongod refuses new connections. Lower the clients' maxPoolSize, or find the client that leaks connections.
        (docs/operate/monitoring.md, SetkeeperConnectionsHigh)

  # WiredTiger slows operations down at 95% used or 20% dirty, so a cache under pressure stays just below these limits.
  - alert: SetkeeperCachePressure
    expr: |-
      label_replace(
        avg_over_time(setkeeper_cache_used_bytes[10m]) / setkeeper_cache_size_bytes > 0.93
        or avg_over_time(setkeeper_cache_dirty_bytes[10m]) / setkeeper_cache_size_bytes > 0.18,
        "statefulset", "$1", "pod", "(.+)-[0-9]+"
      )
    for: 30m
    labels:
      severity: warning
    annotations:
      summary: The WiredTiger cache of {{ $labels.namespace }}/{{ $labels.pod }} is under pressure
      description: >-
        Operations wait for pages to be evicted. Give mongod more memory or a faster disk, or reduce the load.
        (docs/operate/monitoring.md, SetkeeperCachePressure)

  - alert: SetkeeperMaintenanceFailed
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_maintenance_failed, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 30m
    labels:
      severity: warning
    annotations:
      summary: The scheduled maintenance of {{ $labels.namespace }}/{{ $labels.statefulset }} has failed
      description: >-
        Its certificate may expire, or its volumes may fill up. This command says what failed:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperMaintenanceFailed)

  # The sidecars derive the deadline from the schedule, also before the first run.
  - alert: SetkeeperMaintenanceNotRunning
    expr: |-
      time() - min by (cluster, namespace, statefulset) (
        label_replace(setkeeper_maintenance_deadline_timestamp_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) > 0
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: The scheduled maintenance of {{ $labels.namespace }}/{{ $labels.statefulset }} is not running
      description: >-
        Its certificate may expire, or its volumes may fill up. Check that its CronJob exists, is not suspended, and can start pods:
        kubectl get cronjobs,jobs,pods -n {{ $labels.namespace }}
        (docs/operate/monitoring.md, SetkeeperMaintenanceNotRunning)

  - alert: SetkeeperOrderPending
    expr: |-
      max by (cluster, namespace, statefulset, order) (
        label_replace(setkeeper_orders_pending, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: >-
        The request {{ $labels.order }} for the replica set {{ $labels.namespace }}/{{ $labels.statefulset }} is still pending
      description: >-
        The annotation setkeeper.io/{{ $labels.order }} doesn't match the state of the set. This command shows both:
        setkeeper explain --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        Correct the annotation, or remove it if it is no longer needed.
        (docs/operate/monitoring.md, SetkeeperOrderPending)

  # A refused request and a fenced site have alerts of their own.
  - alert: SetkeeperNeedsHelp
    expr: |-
      sum by (cluster, namespace, statefulset, rule) (label_replace(
        increase(setkeeper_decisions_total{kind="refuse", rule!~"recover-by-order|fence-after-promotion"}[10m]),
        "statefulset", "$1", "pod", "(.+)-[0-9]+"
      )) > 0
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: >-
        The sidecars of the replica set {{ $labels.namespace }}/{{ $labels.statefulset }} need manual intervention
        ({{ $labels.rule }})
      description: >-
        They change nothing until the cause is fixed. This command says what is wrong, and what to do:
        setkeeper explain --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperNeedsHelp)

  - alert: SetkeeperPodNotReady
    expr: |-
      label_replace(setkeeper_ready, "statefulset", "$1", "pod", "(.+)-[0-9]+") == 0
      unless on (cluster, namespace, pod) setkeeper_standby_state{state="fenced"} == 1
      unless on (cluster, namespace, pod)
      time() - setkeeper_backup_lock_timestamp_seconds < setkeeper_backup_lock_duration_seconds + 120
    for: 30m
    labels:
      severity: warning
    annotations:
      summary: The pod {{ $labels.namespace }}/{{ $labels.pod }} is not ready, and the others wait for it
      description: >-
        A rollout, an upgrade and a drain continue only when this pod is ready. An Event on the pod says why it is not:
        kubectl describe pod -n {{ $labels.namespace }} {{ $labels.pod }}
        (docs/operate/monitoring.md, SetkeeperPodNotReady)

  # A member that copies its data onto a new volume may take hours.
  - alert: SetkeeperPlanStopped
    expr: |-
      max by (cluster, namespace, statefulset, command) (
        label_replace(setkeeper_plans_unfinished, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 6h
    labels:
      severity: warning
    annotations:
      summary: setkeeper {{ $labels.command }} has not finished on {{ $labels.namespace }}/{{ $labels.statefulset }}
      description: >-
        Until it does, a member has no vote, or the members accept the former key. If the command is no longer running, run it
        again: it resumes where it stopped.
        (docs/operate/monitoring.md, SetkeeperPlanStopped)

  # A failure that is over has no alert: Kubernetes restarts the container. The first failure begins the series at 1, and is
  # no change. So the third one is the second change.
  - alert: SetkeeperMongodFails
    expr: |-
      max by (cluster, namespace, pod, reason) (changes(setkeeper_mongod_failures_total[30m])) > 1
    labels:
      severity: warning
    annotations:
      summary: The mongod of {{ $labels.namespace }}/{{ $labels.pod }} keeps crashing ({{ $labels.reason }})
      description: >-
        This command shows its last log lines, and what to do:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }}
        (docs/operate/monitoring.md, SetkeeperMongodFails)

  - alert: SetkeeperLoginRefused
    expr: |-
      label_replace(setkeeper_login_refused, "statefulset", "$1", "pod", "(.+)-[0-9]+") == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The mongod of {{ $labels.namespace }}/{{ $labels.pod }} rejects the sidecar's credentials
      description: >-
        The sidecar can't manage the set until it can authenticate. Compare the password in the Secret with that of the user. The sidecar reads
        the Secret when its pod starts:
        kubectl describe pod -n {{ $labels.namespace }} {{ $labels.pod }}
        (docs/operate/monitoring.md, SetkeeperLoginRefused)

  # Maintenance and cert-manager renew a short-lived certificate less than two weeks before it expires.
  - alert: SetkeeperCertificateExpires
    expr: |-
      min by (cluster, namespace, statefulset) (
        label_replace(setkeeper_certificate_expiry_timestamp_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) - time() < 14 * 86400
      unless
      min by (cluster, namespace, statefulset) (
        label_replace(setkeeper_certificate_renewal_deadline_timestamp_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) > time()
      unless
      min by (cluster, namespace, statefulset) (
        label_replace(
          setkeeper_certificate_expiry_timestamp_seconds - setkeeper_maintenance_certificate_lifetime_seconds / 6,
          "statefulset", "$1", "pod", "(.+)-[0-9]+"
        )
      ) > time()
    for: 2h
    labels:
      severity: warning
    annotations:
      summary: >-
        The certificate of the replica set {{ $labels.namespace }}/{{ $labels.statefulset }} expires in
        {{ $value | humanizeDuration }}
      description: >-
        After that, the members no longer trust each other, and the set stops. Renew the certificate:
        setkeeper rotate certificates -n {{ $labels.namespace }} statefulset/{{ $labels.statefulset }}. If the Secret has a new one
        already, the mongods have not read it, and the sidecars' logs say why. If the Secret is right, restart the pods:
        kubectl rollout restart -n {{ $labels.namespace }} statefulset/{{ $labels.statefulset }} --field-manager=flux-client-side-apply
        (docs/operate/monitoring.md, SetkeeperCertificateExpires)

  # An acknowledged advisory has the value 0. The parts of a sharded cluster share one alert.
  - alert: SetkeeperVersionUnsafe
    expr: |-
      max by (cluster, namespace, upgrade_object, version, advisory, upgrade_to, table_date) (setkeeper_version_advisory) == 1
    for: 1h
    labels:
      severity: warning
    annotations:
      summary: MongoDB {{ $labels.version }} in {{ $labels.namespace }}/{{ $labels.upgrade_object }} is unsafe ({{ $labels.advisory }})
      description: >-
        Setkeeper's version table of {{ $labels.table_date }} lists it. Acknowledge the risk (docs/security/versions.md), or upgrade:
        setkeeper upgrade --context CONTEXT -n {{ $labels.namespace }} {{ $labels.upgrade_object }} --to {{ $labels.upgrade_to }}
        (docs/operate/monitoring.md, SetkeeperVersionUnsafe)

  # cert-manager renews a CA when a third of its life is left.
  - alert: SetkeeperCaExpires
    expr: |-
      min by (cluster, namespace, statefulset) (
        label_replace(
          setkeeper_ca_expiry_timestamp_seconds - time() < clamp_max(setkeeper_ca_lifetime_seconds / 4, 365 * 86400),
          "statefulset", "$1", "pod", "(.+)-[0-9]+"
        )
      )
    for: 2h
    labels:
      severity: warning
    annotations:
      summary: The CA of {{ $labels.namespace }}/{{ $labels.statefulset }} expires in {{ $value | humanizeDuration }}
      description: >-
        All clients will need the new CA, so plan its replacement now. This command prints how to begin:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperCaExpires)

  # Only the process that makes the backups has these figures. It may move to another pod.
  - alert: SetkeeperBackupProofFailed
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_backup_proof_failed, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: >-
        The backups of the replica set {{ $labels.namespace }}/{{ $labels.statefulset }} failed their last restore
        test
      description: >-
        Don't rely on them until a later restore test succeeds. This command says which collections differ, or what failed:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperBackupProofFailed)

  # The value is 0 before the first restore test. There are gaps while pods are replaced.
  - alert: SetkeeperBackupProofMissing
    expr: |-
      time() - max by (cluster, namespace, statefulset) (label_replace(
        last_over_time(setkeeper_backup_proof_timestamp_seconds[30m]), "statefulset", "$1", "pod", "(.+)-[0-9]+"
      )) > 26 * 3600
    for: 1d
    labels:
      severity: warning
    annotations:
      summary: >-
        It is unknown whether the backups of the replica set {{ $labels.namespace }}/{{ $labels.statefulset }} can be restored
      description: >-
        No restore test has run for two days. This command says what blocks the backup or its restore test:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperBackupProofMissing)

  # Where restore tests run, the alert above says the same.
  - alert: SetkeeperBaseBackupMissing
    expr: |-
      time() - max by (cluster, namespace, statefulset) (label_replace(
        last_over_time(setkeeper_backup_base_timestamp_seconds[30m])
          unless last_over_time(setkeeper_backup_proof_timestamp_seconds[30m]),
        "statefulset", "$1", "pod", "(.+)-[0-9]+"
      )) > 26 * 3600
    for: 1d
    labels:
      severity: warning
    annotations:
      summary: >-
        The replica set {{ $labels.namespace }}/{{ $labels.statefulset }} has no recent base backup
      description: >-
        No base backup was taken for two days. This command says why:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperBaseBackupMissing)

  - alert: SetkeeperBackupArchiveStopped
    expr: |-
      time() - max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_backup_restorable_to_timestamp_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) > 600
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: >-
        The last {{ $value | humanizeDuration }} of the replica set {{ $labels.namespace }}/{{ $labels.statefulset }} can't be
        restored
      description: >-
        The oplog is no longer being archived. This command says why:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperBackupArchiveStopped)

  # No oplog is copied while a large base backup is.
  - alert: SetkeeperSecondRepositoryFailed
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(
          setkeeper_backup_second_failed == 1
            or setkeeper_backup_restorable_to_timestamp_seconds - setkeeper_backup_second_restorable_to_timestamp_seconds > 6 * 3600,
          "statefulset", "$1", "pod", "(.+)-[0-9]+"
        )
      )
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: >-
        The second backup repository of {{ $labels.namespace }}/{{ $labels.statefulset }} has a problem
      description: >-
        It is damaged, can't be updated, or is six hours behind the first. This command says which:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperSecondRepositoryFailed)

  # The metric is absent while the backups move to another pod.
  - alert: SetkeeperBackupsLost
    expr: |-
      max by (cluster, namespace, statefulset, lost_from, lost_to, in_second) (label_replace(
        max_over_time(setkeeper_backup_lost[5m]), "statefulset", "$1", "pod", "(.+)-[0-9]+"
      )) == 1
    labels:
      severity: critical
    annotations:
      summary: >-
        Backups of {{ $labels.namespace }}/{{ $labels.statefulset }} have disappeared from the repository
      description: >-
        {{ if $labels.lost_from }}Times between {{ $labels.lost_from }} and {{ $labels.lost_to }} were lost, and a second
        repository has {{ $labels.in_second }} of them. {{ end }}For details:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperBackupsLost)

  - alert: SetkeeperBackupDamaged
    expr: |-
      max by (cluster, namespace, statefulset) (label_replace(
        setkeeper_backup_damaged, "statefulset", "$1", "pod", "(.+)-[0-9]+"
      )) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: >-
        The backup repository of {{ $labels.namespace }}/{{ $labels.statefulset }} is damaged
      description: >-
        Some restores may fail. This command names the files and the affected times:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperBackupDamaged)

  - alert: SetkeeperRecoveryTimeExceeded
    expr: |-
      max by (cluster, namespace, statefulset) (label_replace(
        setkeeper_backup_recovery_estimate_seconds > setkeeper_backup_recovery_target_seconds, "statefulset", "$1", "pod", "(.+)-[0-9]+"
      ))
    for: 15m
    labels:
      severity: warning
    annotations:
      summary: >-
        A restore of {{ $labels.namespace }}/{{ $labels.statefulset }} would take {{ $value | humanizeDuration }}, which exceeds its target
      description: >-
        The data is too large, or base backups don't keep up with the writes. This command says which:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperRecoveryTimeExceeded)

  - alert: SetkeeperBackupMaintenanceFailed
    expr: |-
      max by (cluster, namespace, statefulset) (
        label_replace(setkeeper_backup_maintenance_failed, "statefulset", "$1", "pod", "(.+)-[0-9]+")
      ) == 1
    for: 5m
    labels:
      severity: warning
    annotations:
      summary: >-
        The maintenance of the backup repository of {{ $labels.namespace }}/{{ $labels.statefulset }} keeps failing
      description: >-
        Old backups can't be deleted or checked, or the list of shards can't be saved. This command says why:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} {{ $labels.statefulset }}
        (docs/operate/monitoring.md, SetkeeperBackupMaintenanceFailed)

  # Only the coordinator of a sharded cluster has the following metrics. `max` drops its pod, which changes in a failover.
  - alert: SetkeeperNoRouter
    expr: |-
      max by (cluster, namespace, sharded_cluster) (setkeeper_cluster_reachable) == 0
    for: 3m
    labels:
      severity: critical
    annotations:
      summary: No router of the sharded cluster {{ $labels.namespace }}/{{ $labels.sharded_cluster }} answers
      description: >-
        The coordinator reaches none, so clients may not either. This command says why:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperNoRouter)

  - alert: SetkeeperRouterDown
    expr: |-
      max by (cluster, namespace, sharded_cluster, router) (setkeeper_router_up) == 0
      and on (cluster, namespace, sharded_cluster) setkeeper_cluster_reachable == 1
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The router {{ $labels.namespace }}/{{ $labels.router }} does not answer
      description: >-
        The other routers take its clients. This command says why:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperRouterDown)

  # A resize deletes the StatefulSet for a moment.
  - alert: SetkeeperShardMissing
    expr: |-
      max by (cluster, namespace, sharded_cluster, shard) (setkeeper_shard_state{state="missing"})
    for: 5m
    labels:
      severity: critical
    annotations:
      summary: The shard {{ $labels.shard }} of {{ $labels.namespace }}/{{ $labels.sharded_cluster }} has no StatefulSet
      description: >-
        Requests for its data fail without its pods. Keep its volumes, and apply its StatefulSet again. See:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperShardMissing)

  - alert: SetkeeperClusterNeedsHelp
    expr: |-
      max by (cluster, namespace, sharded_cluster, shard, rule) (setkeeper_cluster_needs_help)
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The coordinator of {{ $labels.namespace }}/{{ $labels.sharded_cluster }} needs manual intervention ({{ $labels.rule }})
      description: >-
        It can't add or drain a shard. Its log or this command says what to do:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperClusterNeedsHelp)

  - alert: SetkeeperShardNotAdded
    expr: |-
      max by (cluster, namespace, sharded_cluster, shard) (setkeeper_shard_state{state="joining"})
      unless on (cluster, namespace, sharded_cluster, shard) setkeeper_cluster_needs_help
    for: 30m
    labels:
      severity: warning
    annotations:
      summary: The shard {{ $labels.shard }} of {{ $labels.namespace }}/{{ $labels.sharded_cluster }} is not added
      description: >-
        It receives no data yet. This command says what it waits for:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperShardNotAdded)

  # The balancer may work only at night. It moves a large chunk in pieces, so the count alone shows no progress.
  - alert: SetkeeperDrainStalled
    expr: |-
      max by (cluster, namespace, sharded_cluster, shard) (setkeeper_shard_drain_remaining)
      == max by (cluster, namespace, sharded_cluster, shard) (setkeeper_shard_drain_remaining offset 1d)
      and
      max by (cluster, namespace, sharded_cluster, shard) (setkeeper_shard_data_bytes)
      >= max by (cluster, namespace, sharded_cluster, shard) (setkeeper_shard_data_bytes offset 1d)
    for: 10m
    labels:
      severity: warning
    annotations:
      summary: The drain of {{ $labels.shard }} of {{ $labels.namespace }}/{{ $labels.sharded_cluster }} shows no progress
      description: >-
        It has as much left as a day ago. This command says what it waits for:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperDrainStalled)

  - alert: SetkeeperBalancerOff
    expr: |-
      max by (cluster, namespace, sharded_cluster) (setkeeper_cluster_balancer_on) == 0
      unless on (cluster, namespace, sharded_cluster) setkeeper_cluster_held == 1
    for: 1d
    labels:
      severity: warning
    annotations:
      summary: The balancer of {{ $labels.namespace }}/{{ $labels.sharded_cluster }} is off
      description: >-
        The shards fill unevenly. Run sh.startBalancer() on a router. This command shows their data:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperBalancerOff)

  - alert: SetkeeperClusterHeld
    expr: |-
      max by (cluster, namespace, sharded_cluster) (setkeeper_cluster_held) == 1
    for: 1d
    labels:
      severity: warning
    annotations:
      summary: An operation on {{ $labels.namespace }}/{{ $labels.sharded_cluster }} has been unfinished for a day
      description: >-
        Meanwhile no shard is added or drained, and the balancer may be off. This command names the operation:
        setkeeper status --context CONTEXT -n {{ $labels.namespace }} cluster/{{ $labels.sharded_cluster }}
        (docs/operate/monitoring.md, SetkeeperClusterHeld)
