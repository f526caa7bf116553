# The tests of the alerts, for `promtool test rules`. Each one checks which alerts fire at the end of its series. All other
# alerts must not.
rule_files:
- ../../../../chart/monitoring/rules.yaml
evaluation_interval: 1m
tests:
- name: a whole set raises no alert
  interval: 1m
  input_series:
  - {series: 'setkeeper_primary_known{namespace="shop", pod="mongo-0"}', values: '1x300'}
  - {series: 'setkeeper_primary_known{namespace="shop", pod="mongo-1"}', values: '1x300'}
  - {series: 'setkeeper_voters_spare{namespace="shop", pod="mongo-0"}', values: '1x300'}
  - {series: 'setkeeper_voters_unhealthy{namespace="shop", pod="mongo-0"}', values: '0x300'}
  - {series: 'setkeeper_lag_seconds{namespace="shop", pod="mongo-1"}', values: '0 10 3 9x300'}
  - {series: 'setkeeper_orders_pending{namespace="shop", pod="mongo-0", order="recover-from"}', values: '0x300'}
  - {series: 'setkeeper_decisions_total{namespace="shop", pod="mongo-0", kind="rest", rule="whole"}', values: '0+12x300'}
  - {series: 'setkeeper_decisions_total{namespace="shop", pod="mongo-0", kind="refuse", rule="annotations"}', values: '7x300'}
  - {series: 'setkeeper_certificate_expiry_timestamp_seconds{namespace="shop", pod="mongo-0"}', values: '7776000x300'}
  - {series: 'setkeeper_ready{namespace="shop", pod="mongo-0"}', values: '1x200 0x5 1x95'}
  - {series: 'setkeeper_login_refused{namespace="shop", pod="mongo-0"}', values: '0x300'}
  - {series: 'setkeeper_mongod_failures_total{namespace="shop", pod="mongo-0", reason="killed"}', values: '1x300'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5h, exp_samples: []}

- name: a pod that keeps failing to connect to its own name alerts, and one that has recovered does not
  interval: 1m
  input_series:
  - {series: 'setkeeper_own_name_unreachable{namespace="shop", pod="mongo-0"}', values: '1x15'}
  - {series: 'setkeeper_own_name_unreachable{namespace="shop", pod="mongo-1"}', values: '1x5 0x10'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 15m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperOwnNameUnreachable", alertstate="firing", severity="warning", namespace="shop", pod="mongo-0"}', value: 1}

- name: without a primary the set's alert fires once, and another set's does not
  interval: 1m
  input_series:
  - {series: 'setkeeper_primary_known{namespace="shop", pod="mongo-0"}', values: '1x4 0x6'}
  - {series: 'setkeeper_primary_known{namespace="shop", pod="mongo-1"}', values: '1x4 0x6'}
  - {series: 'setkeeper_primary_known{namespace="shop", pod="orders-0"}', values: '1x10'}
  - {series: 'setkeeper_primary_known{namespace="shop", pod="orders-1"}', values: '0x10'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 6m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperNoPrimary", alertstate="firing", severity="critical", namespace="shop", statefulset="mongo"}', value: 1}

- name: a set that commits nothing alerts, and one in which a single member is cut off or has just started does not
  interval: 1m
  input_series:
  - {series: 'setkeeper_majority_commit_age_seconds{namespace="shop", pod="mongo-0"}', values: '5 9 65+60x5'}
  - {series: 'setkeeper_majority_commit_age_seconds{namespace="shop", pod="mongo-1"}', values: '5 9 65+60x5'}
  - {series: 'setkeeper_majority_commit_age_seconds{namespace="shop", pod="mongo-2"}', values: 'NaN NaN NaN NaN NaN'}
  - {series: 'setkeeper_majority_commit_age_seconds{namespace="shop", pod="orders-0"}', values: '19x7'}
  - {series: 'setkeeper_majority_commit_age_seconds{namespace="shop", pod="orders-1"}', values: '5+60x7'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 3m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperNoMajorityWrites", alertstate="firing", severity="critical", namespace="shop", statefulset="mongo"}', value: 1}

- name: a lasting condition of a member alerts, and a short one does not
  interval: 1m
  input_series:
  - {series: 'setkeeper_member_condition{namespace="shop", pod="mongo-0", condition="disk-stalled"}', values: '1x6'}
  - {series: 'setkeeper_member_condition{namespace="shop", pod="mongo-0", condition="locked"}', values: '0x6'}
  - {series: 'setkeeper_member_condition{namespace="shop", pod="mongo-1", condition="locked"}', values: '1x2 0x4'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 5m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperMemberImpaired", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo", pod="mongo-0", condition="disk-stalled"}', value: 1}

- name: pods that can't join their source don't claim that writes fail
  interval: 1m
  input_series:
  - {series: 'setkeeper_primary_known{namespace="shop", pod="mongo-0"}', values: '0x10'}
  - {series: 'setkeeper_joining{namespace="shop", pod="mongo-0"}', values: '1x10'}
  - {series: 'setkeeper_primary_known{namespace="shop", pod="orders-0"}', values: '1x10'}
  - {series: 'setkeeper_joining{namespace="shop", pod="orders-0"}', values: '1x10'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 5m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperSourceUnavailable", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}

- name: a replicating standby raises no alert, even if one pod has no contact
  interval: 1m
  input_series:
  - {series: 'setkeeper_standby{namespace="dr", pod="mongo-0"}', values: '1x20'}
  - {series: 'setkeeper_joining{namespace="dr", pod="mongo-0"}', values: '1x20'}
  - {series: 'setkeeper_primary_known{namespace="dr", pod="mongo-0"}', values: '1x20'}
  - {series: 'setkeeper_standby_state{namespace="dr", pod="mongo-0", state="replicating"}', values: '1x20'}
  - {series: 'setkeeper_standby_state{namespace="dr", pod="mongo-0", state="fenced"}', values: '0x20'}
  - {series: 'setkeeper_standby_state{namespace="dr", pod="mongo-1", state="disconnected"}', values: '1x20'}
  - {series: 'setkeeper_standby_lag_seconds{namespace="dr", pod="mongo-0"}', values: '2x20'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 20m
    exp_samples: []

- name: a slow standby raises only its own alert, on both sites
  interval: 1m
  input_series:
  - {series: 'setkeeper_standby{namespace="dr", pod="mongo-0"}', values: '1x10'}
  - {series: 'setkeeper_joining{namespace="dr", pod="mongo-0"}', values: '1x10'}
  - {series: 'setkeeper_lag_seconds{namespace="dr", pod="mongo-0"}', values: '300x10'}
  - {series: 'setkeeper_standby_lag_seconds{namespace="dr", pod="mongo-0"}', values: '300x10'}
  - {series: 'setkeeper_standby_lag_seconds{namespace="prod", pod="mongo-0"}', values: '300x10'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 10m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperStandbyLagging", alertstate="firing", severity="warning", namespace="dr", statefulset="mongo"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperStandbyLagging", alertstate="firing", severity="warning", namespace="prod", statefulset="mongo"}', value: 1}

- name: a disconnected standby does not claim that writes fail, or that it is a migration
  interval: 1m
  input_series:
  - {series: 'setkeeper_standby{namespace="dr", pod="mongo-0"}', values: '1x15'}
  - {series: 'setkeeper_joining{namespace="dr", pod="mongo-0"}', values: '1x15'}
  - {series: 'setkeeper_primary_known{namespace="dr", pod="mongo-0"}', values: '0x15'}
  - {series: 'setkeeper_majority_commit_age_seconds{namespace="dr", pod="mongo-0"}', values: '600x15'}
  - {series: 'setkeeper_voters_spare{namespace="dr", pod="mongo-0"}', values: '-2x15'}
  - {series: 'setkeeper_voters_unhealthy{namespace="dr", pod="mongo-0"}', values: '3x15'}
  - {series: 'setkeeper_standby_state{namespace="dr", pod="mongo-0", state="disconnected"}', values: '1x15'}
  - {series: 'setkeeper_standby_state{namespace="prod", pod="mongo-0", state="disconnected"}', values: '1x15'}
  - {series: 'setkeeper_standby_state{namespace="prod", pod="mongo-0", state="replicating"}', values: '0x15'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 15m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperStandbyDisconnected", alertstate="firing", severity="warning", namespace="dr", statefulset="mongo"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperStandbyDisconnected", alertstate="firing", severity="warning", namespace="prod", statefulset="mongo"}', value: 1}

- name: after a promotion, one site misses its standby and the other is fenced
  interval: 1m
  input_series:
  - {series: 'setkeeper_standby_state{namespace="dr", pod="mongo-0", state="missing"}', values: '1x35'}
  - {series: 'setkeeper_standby{namespace="prod", pod="mongo-0"}', values: '1x35'}
  - {series: 'setkeeper_joining{namespace="prod", pod="mongo-0"}', values: '1x35'}
  - {series: 'setkeeper_primary_known{namespace="prod", pod="mongo-0"}', values: '0x35'}
  - {series: 'setkeeper_ready{namespace="prod", pod="mongo-0"}', values: '0x35'}
  - {series: 'setkeeper_standby_state{namespace="prod", pod="mongo-0", state="fenced"}', values: '1x35'}
  - {series: 'setkeeper_decisions_total{namespace="prod", pod="mongo-0", kind="refuse", rule="fence-after-promotion"}', values: '0+6x35'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 35m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperStandbyMissing", alertstate="firing", severity="warning", namespace="dr", statefulset="mongo"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperSiteFenced", alertstate="firing", severity="warning", namespace="prod", statefulset="mongo"}', value: 1}

- name: a voter that is unavailable matters when the majority can spare no other
  interval: 1m
  input_series:
  - {series: 'setkeeper_voters_spare{namespace="three", pod="mongo-0"}', values: '0x20'}
  - {series: 'setkeeper_voters_unhealthy{namespace="three", pod="mongo-0"}', values: '1x20'}
  - {series: 'setkeeper_voters_spare{namespace="three", pod="mongo-1"}', values: '-1x20'}
  - {series: 'setkeeper_voters_unhealthy{namespace="three", pod="mongo-1"}', values: '0x20'}
  - {series: 'setkeeper_voters_spare{namespace="five", pod="mongo-0"}', values: '1x20'}
  - {series: 'setkeeper_voters_unhealthy{namespace="five", pod="mongo-0"}', values: '1x20'}
  - {series: 'setkeeper_voters_spare{namespace="two", pod="mongo-0"}', values: '0x20'}
  - {series: 'setkeeper_voters_unhealthy{namespace="two", pod="mongo-0"}', values: '0x20'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 10m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperNoVoterToSpare", alertstate="firing", severity="warning", namespace="three", statefulset="mongo"}', value: 1}

- name: a dead node is named once with its time and the commands, and one that restarts is not
  interval: 1m
  input_series:
  - {series: 'setkeeper_node_dead_timestamp_seconds{namespace="shop", pod="mongo-0", member="mongo-2", member_node="c"}', values: '1796126400x10'}
  - {series: 'setkeeper_node_dead_timestamp_seconds{namespace="shop", pod="mongo-1", member="mongo-2", member_node="c"}', values: '1796126400x10'}
  - {series: 'setkeeper_node_dead_timestamp_seconds{namespace="shop", pod="orders-0", member="orders-1", member_node="b"}', values: '1796126400x3 stale'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 5m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperNodeDead", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo", member="mongo-2", member_node="c"}', value: 1}
  alert_rule_test:
  - alertname: SetkeeperNodeDead
    eval_time: 5m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, statefulset: mongo, member: mongo-2, member_node: c}
      exp_annotations:
        summary: The node c of shop/mongo-2 has been unavailable since 2026-12-01 12:00:00 +0000 UTC
        description: |-
          The member does not come back without that node, unless you intervene.
          If its volume is local: setkeeper replace pod/mongo-2 --context CONTEXT -n shop
          If its volume can follow it, make sure that the machine is really off, or two mongods may write to one volume.
          Then: kubectl taint node c node.kubernetes.io/out-of-service=off:NoExecute
          When the node is back: kubectl taint node c node.kubernetes.io/out-of-service-
          This command says which applies: setkeeper status --context CONTEXT -n shop mongo
          (docs/operate/monitoring.md, SetkeeperNodeDead)

- name: a pod that waits for the node of its volume gets no taint
  interval: 1m
  input_series:
  - {series: 'setkeeper_node_dead_timestamp_seconds{namespace="shop", pod="mongo-0", member="mongo-2"}', values: '1796126400x10'}
  alert_rule_test:
  - alertname: SetkeeperNodeDead
    eval_time: 5m
    exp_alerts:
    - exp_labels: {severity: warning, namespace: shop, statefulset: mongo, member: mongo-2}
      exp_annotations:
        summary: The node with the volume of shop/mongo-2 has been unavailable since 2026-12-01 12:00:00 +0000 UTC
        description: |-
          The member does not come back without that node, unless you intervene.
          If its volume is local: setkeeper replace pod/mongo-2 --context CONTEXT -n shop
          This command says which applies: setkeeper status --context CONTEXT -n shop mongo
          (docs/operate/monitoring.md, SetkeeperNodeDead)

- name: a node or a zone that keeps too many votes has one alert, and a set that grows has none
  interval: 1m
  input_series:
  - {series: 'setkeeper_single_point_votes{namespace="shop", pod="mongo-0", kind="node", name="a"}', values: '2x70'}
  - {series: 'setkeeper_single_point_votes{namespace="shop", pod="mongo-1", kind="node", name="a"}', values: '2x70'}
  - {series: 'setkeeper_single_point_votes{namespace="shop", pod="mongo-0", kind="drain", name="a"}', values: '2x70'}
  - {series: 'setkeeper_single_point_votes{namespace="shop", pod="orders-0", kind="zone", name="x"}', values: '3x70'}
  - {series: 'setkeeper_single_point_votes{namespace="shop", pod="users-0", kind="node", name="a"}', values: '1x30 stale'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 59m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 1h
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperSinglePointOfFailure", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo", kind="node", name="a"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperSinglePointOfFailure", alertstate="firing", severity="warning", namespace="shop", statefulset="orders", kind="zone", name="x"}', value: 1}

- name: a drain matters while a voter stays away, and not during a restart
  interval: 1m
  input_series:
  - {series: 'setkeeper_single_point_votes{namespace="shop", pod="mongo-0", kind="drain", name="a"}', values: '2x20'}
  - {series: 'setkeeper_single_point_votes{namespace="shop", pod="orders-0", kind="drain", name="a"}', values: '1x3 stale'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 14m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 15m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperDrainWouldStopWrites", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo", name="a"}', value: 1}

- name: a member that stays behind lags, and one that catches up does not
  interval: 1m
  input_series:
  - {series: 'setkeeper_lag_seconds{namespace="shop", pod="mongo-1"}', values: '70+60x20'}
  - {series: 'setkeeper_lag_seconds{namespace="shop", pod="mongo-2"}', values: '300-50x5 0x20'}
  - {series: 'setkeeper_lag_seconds{namespace="shop", pod="mongo-3"}', values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 10m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperMemberLags", alertstate="firing", severity="warning", namespace="shop", pod="mongo-1", statefulset="mongo"}', value: 1}

# Both are locked for 40 minutes. mongo-1 then catches up within 20, and mongo-2 never does.
- name: a member that a backup has locked is excused until it has had the time to catch up
  interval: 1m
  input_series:
  - {series: 'setkeeper_lag_seconds{namespace="shop", pod="mongo-1"}', values: '0+60x40 2280-120x19 0x70'}
  - {series: 'setkeeper_ready{namespace="shop", pod="mongo-1"}', values: '0x60 1x70'}
  - {series: 'setkeeper_backup_lock_timestamp_seconds{namespace="shop", pod="mongo-1"}', values: '0+60x40 2400x90'}
  - {series: 'setkeeper_backup_lock_duration_seconds{namespace="shop", pod="mongo-1"}', values: '0+60x40 2400x90'}
  - {series: 'setkeeper_lag_seconds{namespace="shop", pod="mongo-2"}', values: '0+60x130'}
  - {series: 'setkeeper_backup_lock_timestamp_seconds{namespace="shop", pod="mongo-2"}', values: '0+60x40 2400x90'}
  - {series: 'setkeeper_backup_lock_duration_seconds{namespace="shop", pod="mongo-2"}', values: '0+60x40 2400x90'}
  promql_expr_test:
  - expr: ALERTS
    eval_time: 35m
    exp_samples: []
  - expr: ALERTS
    eval_time: 55m
    exp_samples: []
  - expr: ALERTS{alertstate="firing"}
    eval_time: 95m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperMemberLags", alertstate="firing", severity="warning", namespace="shop", pod="mongo-2", statefulset="mongo"}', value: 1}

- name: an order is pending when the survivor's sidecar does not carry it out
  interval: 1m
  input_series:
  - {series: 'setkeeper_orders_pending{namespace="shop", pod="mongo-0", order="recover-from"}', values: '0x20'}
  - {series: 'setkeeper_orders_pending{namespace="shop", pod="mongo-2", order="recover-from"}', values: '1x20'}
  - {series: 'setkeeper_orders_pending{namespace="shop", pod="mongo-2", order="remove-members"}', values: '1x5 0x15'}
  - {series: 'setkeeper_decisions_total{namespace="shop", pod="mongo-2", kind="refuse", rule="recover-by-order"}', values: '0+12x20'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperOrderPending", alertstate="firing", severity="warning", namespace="shop", order="recover-from", statefulset="mongo"}', value: 1}

- name: a sidecar that refuses again and again needs help
  interval: 1m
  input_series:
  - {series: 'setkeeper_decisions_total{namespace="shop", pod="mongo-0", kind="refuse", rule="initiate-once"}', values: '0+12x20'}
  - {series: 'setkeeper_decisions_total{namespace="shop", pod="mongo-1", kind="wait", rule="initiate-once"}', values: '0+12x20'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperNeedsHelp", alertstate="firing", severity="warning", namespace="shop", rule="initiate-once", statefulset="mongo"}', value: 1}

- name: a certificate that expires within two weeks is reported
  interval: 1m
  input_series:
  - {series: 'setkeeper_certificate_expiry_timestamp_seconds{namespace="shop", pod="mongo-0"}', values: '1000000x180'}
  - {series: 'setkeeper_certificate_expiry_timestamp_seconds{namespace="shop", pod="mongo-1"}', values: '5000000x180'}
  - {series: 'setkeeper_certificate_expiry_timestamp_seconds{namespace="shop", pod="orders-0"}', values: '5000000x180'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 3h
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperCertificateExpires", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}

- name: a pod that does not get ready stops what waits for it, and a restart does not
  interval: 1m
  input_series:
  - {series: 'setkeeper_ready{namespace="shop", pod="mongo-2"}', values: '0x40'}
  - {series: 'setkeeper_ready{namespace="shop", pod="mongo-1"}', values: '1x20 0x20'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 29m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 40m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperPodNotReady", alertstate="firing", severity="warning", namespace="shop", pod="mongo-2", statefulset="mongo"}', value: 1}

- name: a plan that has not ended for six hours is reported, and one that has ended is not
  interval: 1m
  input_series:
  - {series: 'setkeeper_plans_unfinished{namespace="shop", pod="mongo-0", command="resize"}', values: '1x400'}
  - {series: 'setkeeper_plans_unfinished{namespace="shop", pod="mongo-0", command="rotate key-file"}', values: '1x10 0x390'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 359m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 370m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperPlanStopped", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo", command="resize"}', value: 1}

- name: a mongod that has failed three times is reported, and one that has failed twice is not
  interval: 1m
  input_series:
  - {series: 'setkeeper_mongod_failures_total{namespace="shop", pod="mongo-0", reason="options"}', values: '1x5 2x5 3x20'}
  - {series: 'setkeeper_mongod_failures_total{namespace="shop", pod="mongo-1", reason="killed"}', values: '1x10 2x20'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperMongodFails", alertstate="firing", severity="warning", namespace="shop", pod="mongo-0", reason="options"}', value: 1}

- name: a login that is refused for ten minutes is reported
  interval: 1m
  input_series:
  - {series: 'setkeeper_login_refused{namespace="shop", pod="mongo-0"}', values: '1x20'}
  - {series: 'setkeeper_login_refused{namespace="shop", pod="mongo-1"}', values: '1x5 0x15'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 10m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperLoginRefused", alertstate="firing", severity="warning", namespace="shop", pod="mongo-0", statefulset="mongo"}', value: 1}

- name: a failed proof is reported until a later one succeeds
  interval: 1m
  input_series:
  - {series: 'setkeeper_backup_proof_failed{namespace="shop", pod="mongo-2"}', values: '0x5 1x10 0x10'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 12m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBackupProofFailed", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}

- name: a second repository that keeps failing or is far behind is reported
  interval: 1m
  input_series:
  - {series: 'setkeeper_backup_second_failed{namespace="shop", pod="failing-2"}', values: '1x20'}
  - {series: 'setkeeper_backup_second_failed{namespace="shop", pod="briefly-2"}', values: '0x15 1x5'}
  - {series: 'setkeeper_backup_restorable_to_timestamp_seconds{namespace="shop", pod="behind-2"}', values: '30000+60x20'}
  - {series: 'setkeeper_backup_second_restorable_to_timestamp_seconds{namespace="shop", pod="behind-2"}', values: '0x20'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperSecondRepositoryFailed", alertstate="firing", severity="warning", namespace="shop", statefulset="behind"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperSecondRepositoryFailed", alertstate="firing", severity="warning", namespace="shop", statefulset="failing"}', value: 1}

- name: lost backups are reported at once, and through a change of the pod, until they are acknowledged
  interval: 1m
  input_series:
  - {series: 'setkeeper_backup_lost{namespace="shop", pod="mongo-2"}', values: '0x4 1x5 stale'}
  - {series: 'setkeeper_backup_lost{namespace="shop", pod="mongo-1"}', values: '_x13 0 1x6 0x10'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 5m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBackupsLost", alertstate="firing", severity="critical", namespace="shop", statefulset="mongo"}', value: 1}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 13m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBackupsLost", alertstate="firing", severity="critical", namespace="shop", statefulset="mongo"}', value: 1}
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 27m, exp_samples: []}

- name: the alert for lost backups names their times and the second repository
  interval: 1m
  input_series:
  - {series: 'setkeeper_backup_lost{namespace="shop", pod="mongo-2", lost_from="T1", lost_to="T2", in_second="all"}', values: '1x5'}
  alert_rule_test:
  - alertname: SetkeeperBackupsLost
    eval_time: 2m
    exp_alerts:
    - exp_labels: {severity: critical, namespace: shop, statefulset: mongo, lost_from: T1, lost_to: T2, in_second: all}
      exp_annotations:
        summary: Backups of shop/mongo have disappeared from the repository
        description: >-
          Times between T1 and T2 were lost, and a second repository has all of them. For details:
          setkeeper status --context CONTEXT -n shop mongo (docs/operate/monitoring.md, SetkeeperBackupsLost)

- name: damage and a missed recovery time are reported while they last
  interval: 1m
  input_series:
  - {series: 'setkeeper_backup_damaged{namespace="shop", pod="mongo-2"}', values: '0x10 1x15 0x10'}
  - {series: 'setkeeper_backup_recovery_estimate_seconds{namespace="shop", pod="mongo-2"}', values: '4000x25 600x10'}
  - {series: 'setkeeper_backup_recovery_target_seconds{namespace="shop", pod="mongo-2"}', values: '3600x36'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 10m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBackupDamaged", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperRecoveryTimeExceeded", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 30m, exp_samples: []}

- name: failed maintenance is reported until it succeeds
  interval: 1m
  input_series:
  - {series: 'setkeeper_backup_maintenance_failed{namespace="shop", pod="mongo-2"}', values: '0x5 1x10 0x10'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 12m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBackupMaintenanceFailed", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}

- name: an archive that stands still has stopped
  interval: 1m
  input_series:
  - {series: 'setkeeper_backup_restorable_to_timestamp_seconds{namespace="shop", pod="mongo-2"}', values: '0+60x10 600x20'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 20m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 28m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBackupArchiveStopped", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}

- name: silent routers raise one alert across a change of the coordinator, and a restart raises none
  interval: 1m
  input_series:
  - {series: 'setkeeper_cluster_reachable{namespace="shop", sharded_cluster="a", pod="a-config-0"}', values: '0 0 stale'}
  - {series: 'setkeeper_cluster_reachable{namespace="shop", sharded_cluster="a", pod="a-config-1"}', values: '_ _ 0 0'}
  - {series: 'setkeeper_cluster_reachable{namespace="shop", sharded_cluster="b", pod="b-config-0"}', values: '1 0 0 1'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 2m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 3m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperNoRouter", alertstate="firing", severity="critical", namespace="shop", sharded_cluster="a"}', value: 1}

- name: one silent router raises an alert, unless it only restarts or all are silent
  interval: 1m
  input_series:
  - {series: 'setkeeper_cluster_reachable{namespace="shop", sharded_cluster="a"}', values: '1x10 0'}
  - {series: 'setkeeper_router_up{namespace="shop", sharded_cluster="a", router="silent"}', values: '0x11'}
  - {series: 'setkeeper_router_up{namespace="shop", sharded_cluster="a", router="restarts"}', values: '0 0 1x8 0'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 10m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperRouterDown", alertstate="firing", severity="warning", namespace="shop", sharded_cluster="a", router="silent"}', value: 1}
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 11m, exp_samples: []}

- name: a deleted shard raises an alert, and one that is resized does not
  interval: 1m
  input_series:
  - {series: 'setkeeper_shard_state{namespace="shop", sharded_cluster="a", shard="deleted", state="missing"}', values: '1x5'}
  - {series: 'setkeeper_shard_state{namespace="shop", sharded_cluster="a", shard="resized", state="missing"}', values: '1 stale'}
  - {series: 'setkeeper_shard_state{namespace="shop", sharded_cluster="a", shard="resized", state="active"}', values: '_ 1x4'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 4m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 5m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperShardMissing", alertstate="firing", severity="critical", namespace="shop", sharded_cluster="a", shard="deleted"}', value: 1}

- name: a shard that waits and a shard that is refused raise one alert each
  interval: 1m
  input_series:
  - {series: 'setkeeper_shard_state{namespace="shop", sharded_cluster="a", shard="waits", state="joining"}', values: '1x30'}
  - {series: 'setkeeper_shard_state{namespace="shop", sharded_cluster="a", shard="refused", state="joining"}', values: '1x30'}
  - {series: 'setkeeper_cluster_needs_help{namespace="shop", sharded_cluster="a", shard="refused", rule="direct-clients"}', values: '1x30'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 9m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 30m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperShardNotAdded", alertstate="firing", severity="warning", namespace="shop", sharded_cluster="a", shard="waits"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperClusterNeedsHelp", alertstate="firing", severity="warning", namespace="shop", sharded_cluster="a", shard="refused", rule="direct-clients"}', value: 1}

- name: a disk is reported when it is nearly full or fills quickly
  interval: 1m
  input_series:
  - {series: 'setkeeper_disk_used_bytes{namespace="shop", pod="calm-0"}', values: '80x70'}
  - {series: 'setkeeper_disk_size_bytes{namespace="shop", pod="calm-0"}', values: '100x70'}
  - {series: 'setkeeper_disk_until_full_seconds{namespace="shop", pod="calm-0"}', values: '900000x70'}
  - {series: 'setkeeper_disk_used_bytes{namespace="shop", pod="low-0"}', values: '86x70'}
  - {series: 'setkeeper_disk_size_bytes{namespace="shop", pod="low-0"}', values: '100x70'}
  - {series: 'setkeeper_disk_used_bytes{namespace="shop", pod="full-0"}', values: '99x70'}
  - {series: 'setkeeper_disk_size_bytes{namespace="shop", pod="full-0"}', values: '100x70'}
  - {series: 'setkeeper_disk_used_bytes{namespace="shop", pod="fast-0"}', values: '40x70'}
  - {series: 'setkeeper_disk_size_bytes{namespace="shop", pod="fast-0"}', values: '100x70'}
  - {series: 'setkeeper_disk_until_full_seconds{namespace="shop", pod="fast-0"}', values: '90000x70'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 70m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperDiskSpaceLow", alertstate="firing", severity="warning", namespace="shop", statefulset="low"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperDiskSpaceLow", alertstate="firing", severity="warning", namespace="shop", statefulset="full"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperDiskAlmostFull", alertstate="firing", severity="critical", namespace="shop", statefulset="full"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperDiskFillingUp", alertstate="firing", severity="warning", namespace="shop", statefulset="fast"}', value: 1}

- name: the sidecar's metrics show a short oplog, and a young one is not short
  interval: 1m
  input_series:
  - {series: 'setkeeper_oplog_window_seconds{namespace="shop", pod="busy-0"}', values: '7200x20'}
  - {series: 'setkeeper_oplog_full{namespace="shop", pod="busy-0"}', values: '1x20'}
  - {series: 'setkeeper_oplog_window_seconds{namespace="shop", pod="young-0"}', values: '600x20'}
  - {series: 'setkeeper_oplog_full{namespace="shop", pod="young-0"}', values: '0x20'}
  - {series: 'setkeeper_oplog_window_seconds{namespace="shop", pod="calm-0"}', values: '90000x20'}
  - {series: 'setkeeper_oplog_full{namespace="shop", pod="calm-0"}', values: '1x20'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 20m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperOplogShort", alertstate="firing", severity="warning", namespace="shop", statefulset="busy"}', value: 1}

- name: connections and caches near their limits are reported, and a normally filled cache is not
  interval: 1m
  input_series:
  - {series: 'setkeeper_cache_size_bytes{namespace="shop", pod="calm-0"}', values: '100x40'}
  - {series: 'setkeeper_cache_used_bytes{namespace="shop", pod="calm-0"}', values: '80x40'}
  - {series: 'setkeeper_cache_dirty_bytes{namespace="shop", pod="calm-0"}', values: '5x40'}
  - {series: 'setkeeper_connections{namespace="shop", pod="calm-0"}', values: '500x40'}
  - {series: 'setkeeper_connections_available{namespace="shop", pod="calm-0"}', values: '500x40'}
  - {series: 'setkeeper_cache_size_bytes{namespace="shop", pod="reads-0"}', values: '100x40'}
  - {series: 'setkeeper_cache_used_bytes{namespace="shop", pod="reads-0"}', values: '95x40'}
  - {series: 'setkeeper_cache_dirty_bytes{namespace="shop", pod="reads-0"}', values: '1x40'}
  - {series: 'setkeeper_connections{namespace="shop", pod="reads-0"}', values: '900x40'}
  - {series: 'setkeeper_connections_available{namespace="shop", pod="reads-0"}', values: '100x40'}
  - {series: 'setkeeper_cache_size_bytes{namespace="shop", pod="writes-0"}', values: '100x40'}
  - {series: 'setkeeper_cache_used_bytes{namespace="shop", pod="writes-0"}', values: '80x40'}
  - {series: 'setkeeper_cache_dirty_bytes{namespace="shop", pod="writes-0"}', values: '20x40'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 40m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperConnectionsHigh", alertstate="firing", severity="warning", namespace="shop", pod="reads-0", statefulset="reads"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperCachePressure", alertstate="firing", severity="warning", namespace="shop", pod="reads-0", statefulset="reads"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperCachePressure", alertstate="firing", severity="warning", namespace="shop", pod="writes-0", statefulset="writes"}', value: 1}

- name: maintenance that keeps failing or is overdue is reported, and one failed run is not
  interval: 1m
  input_series:
  - {series: 'setkeeper_maintenance_failed{namespace="shop", pod="once-0"}', values: '0x45 1x15'}
  - {series: 'setkeeper_maintenance_deadline_timestamp_seconds{namespace="shop", pod="once-0"}', values: '9000x60'}
  - {series: 'setkeeper_maintenance_failed{namespace="shop", pod="failing-0"}', values: '1x60'}
  - {series: 'setkeeper_maintenance_deadline_timestamp_seconds{namespace="shop", pod="failing-0"}', values: '9000x60'}
  - {series: 'setkeeper_maintenance_failed{namespace="shop", pod="stopped-0"}', values: '0x60'}
  - {series: 'setkeeper_maintenance_deadline_timestamp_seconds{namespace="shop", pod="stopped-0"}', values: '600x60'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 60m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperMaintenanceFailed", alertstate="firing", severity="warning", namespace="shop", statefulset="failing"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperMaintenanceNotRunning", alertstate="firing", severity="warning", namespace="shop", statefulset="stopped"}', value: 1}

- name: a CA is reported a year ahead, and short-lived certificates only when their renewal is late
  interval: 1m
  input_series:
  - {series: 'setkeeper_ca_expiry_timestamp_seconds{namespace="shop", pod="old-0"}', values: '30000000x130'}
  - {series: 'setkeeper_ca_lifetime_seconds{namespace="shop", pod="old-0"}', values: '315360000x130'}
  - {series: 'setkeeper_ca_expiry_timestamp_seconds{namespace="shop", pod="short-0"}', values: '3000000x130'}
  - {series: 'setkeeper_ca_lifetime_seconds{namespace="shop", pod="short-0"}', values: '7776000x130'}
  - {series: 'setkeeper_certificate_expiry_timestamp_seconds{namespace="shop", pod="short-0"}', values: '900000x130'}
  - {series: 'setkeeper_maintenance_certificate_lifetime_seconds{namespace="shop", pod="short-0"}', values: '2592000x130'}
  - {series: 'setkeeper_certificate_expiry_timestamp_seconds{namespace="shop", pod="daily-0"}', values: '86400x130'}
  - {series: 'setkeeper_certificate_renewal_deadline_timestamp_seconds{namespace="shop", pod="daily-0"}', values: '72000x130'}
  - {series: 'setkeeper_certificate_renewal_deadline_timestamp_seconds{namespace="shop", pod="late-0"}', values: '0x130'}
  - {series: 'setkeeper_ca_expiry_timestamp_seconds{namespace="shop", pod="late-0"}', values: '60000000x130'}
  - {series: 'setkeeper_ca_lifetime_seconds{namespace="shop", pod="late-0"}', values: '315360000x130'}
  - {series: 'setkeeper_certificate_expiry_timestamp_seconds{namespace="shop", pod="late-0"}', values: '400000x130'}
  - {series: 'setkeeper_maintenance_certificate_lifetime_seconds{namespace="shop", pod="late-0"}', values: '2592000x130'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 130m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperCaExpires", alertstate="firing", severity="warning", namespace="shop", statefulset="old"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperCertificateExpires", alertstate="firing", severity="warning", namespace="shop", statefulset="late"}', value: 1}

- name: an unsafe version has one alert for each advisory that is not acknowledged, with its upgrade
  interval: 1m
  input_series:
  - {series: 'setkeeper_version_advisory{namespace="shop", pod="a-config-0", upgrade_object="cluster/a", advisory="CVE-2", version="8.0.4", upgrade_to="8.0.21", table_date="2020-05-01"}', values: '1x70'}
  - {series: 'setkeeper_version_advisory{namespace="shop", pod="a-shard-0-0", upgrade_object="cluster/a", advisory="CVE-2", version="8.0.4", upgrade_to="8.0.21", table_date="2020-05-01"}', values: '1x70'}
  - {series: 'setkeeper_version_advisory{namespace="shop", pod="a-config-0", upgrade_object="cluster/a", advisory="CVE-1", version="8.0.4", upgrade_to="8.0.21", table_date="2020-05-01"}', values: '0x70'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 59m, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 70m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperVersionUnsafe", alertstate="firing", severity="warning", namespace="shop", upgrade_object="cluster/a", advisory="CVE-2", version="8.0.4", upgrade_to="8.0.21", table_date="2020-05-01"}', value: 1}
