# The tests of the alerts that take days. They are like those in alerts.yaml, but evaluate the rules less often.
rule_files:
- ../../../../chart/monitoring/rules.yaml
evaluation_interval: 10m
tests:
- name: backups that are archived and proved every night raise no alert
  interval: 10m
  input_series:
  - {series: 'setkeeper_backup_restorable_to_timestamp_seconds{namespace="shop", pod="mongo-2"}', values: '0+600x432'}
  - {series: 'setkeeper_backup_proof_timestamp_seconds{namespace="shop", pod="mongo-2"}', values: '3000x143 86400x143 172800x146'}
  - {series: 'setkeeper_backup_proof_failed{namespace="shop", pod="mongo-2"}', values: '0x432'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 71h, exp_samples: []}

# The process moves from one pod to another, and none reports in between.
- name: without a proof for two days the backups are uncertain
  interval: 10m
  input_series:
  - {series: 'setkeeper_backup_proof_timestamp_seconds{namespace="shop", pod="mongo-2"}', values: '600x200'}
  - {series: 'setkeeper_backup_proof_timestamp_seconds{namespace="shop", pod="mongo-1"}', values: '_x202 600x200'}
  - {series: 'setkeeper_backup_base_timestamp_seconds{namespace="shop", pod="mongo-1"}', values: '_x202 600x200'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 49h, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 51h
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBackupProofMissing", alertstate="firing", severity="warning", namespace="shop", statefulset="mongo"}', value: 1}

- name: without restore tests only missing base backups raise an alert
  interval: 10m
  input_series:
  - {series: 'setkeeper_backup_base_timestamp_seconds{namespace="shop", pod="mongo-2"}', values: '3000x143 86400x143 172800x146'}
  - {series: 'setkeeper_backup_base_timestamp_seconds{namespace="shop", pod="stuck-2"}', values: '600x432'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 49h, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 71h
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperBaseBackupMissing", alertstate="firing", severity="warning", namespace="shop", statefulset="stuck"}', value: 1}

- name: after a day, a drain without progress, a stopped balancer and an unfinished operation raise one alert each
  interval: 5m
  input_series:
  - {series: 'setkeeper_shard_drain_remaining{namespace="shop", sharded_cluster="a", shard="stuck"}', values: '7x300'}
  - {series: 'setkeeper_shard_data_bytes{namespace="shop", sharded_cluster="a", shard="stuck"}', values: '900x300'}
  - {series: 'setkeeper_shard_drain_remaining{namespace="shop", sharded_cluster="a", shard="moves"}', values: '400-1x300'}
  - {series: 'setkeeper_shard_data_bytes{namespace="shop", sharded_cluster="a", shard="moves"}', values: '900x300'}
  - {series: 'setkeeper_shard_drain_remaining{namespace="shop", sharded_cluster="a", shard="shrinks"}', values: '1x300'}
  - {series: 'setkeeper_shard_data_bytes{namespace="shop", sharded_cluster="a", shard="shrinks"}', values: '900-1x300'}
  - {series: 'setkeeper_cluster_balancer_on{namespace="shop", sharded_cluster="b"}', values: '0x300'}
  - {series: 'setkeeper_cluster_held{namespace="shop", sharded_cluster="b"}', values: '0x300'}
  - {series: 'setkeeper_cluster_balancer_on{namespace="shop", sharded_cluster="c"}', values: '0x300'}
  - {series: 'setkeeper_cluster_held{namespace="shop", sharded_cluster="c"}', values: '1x300'}
  promql_expr_test:
  - {expr: 'ALERTS{alertstate="firing"}', eval_time: 23h, exp_samples: []}
  - expr: ALERTS{alertstate="firing"}
    eval_time: 25h
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperDrainStalled", alertstate="firing", severity="warning", namespace="shop", sharded_cluster="a", shard="stuck"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperBalancerOff", alertstate="firing", severity="warning", namespace="shop", sharded_cluster="b"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperClusterHeld", alertstate="firing", severity="warning", namespace="shop", sharded_cluster="c"}', value: 1}

- name: a switch and a sync of the standby must finish
  interval: 1m
  input_series:
  - {series: 'setkeeper_standby_state{namespace="dr", pod="mongo-0", state="switching"}', values: '1x360'}
  - {series: 'setkeeper_standby_state{namespace="prod", pod="mongo-0", state="syncing"}', values: '1x360'}
  promql_expr_test:
  - expr: ALERTS{alertstate="firing"}
    eval_time: 360m
    exp_samples:
    - {labels: 'ALERTS{alertname="SetkeeperSiteSwitchStuck", alertstate="firing", severity="warning", namespace="dr", statefulset="mongo"}', value: 1}
    - {labels: 'ALERTS{alertname="SetkeeperStandbyNotSynced", alertstate="firing", severity="warning", namespace="prod", statefulset="mongo"}', value: 1}
