# promtool test rules alerts-test.yaml
# In each test all is well for ten minutes, and then it is not.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: TrimtabDown
    interval: 1m
    input_series:
      - series: 'up{job="trimtab",instance="a"}'
        values: '1x9 0x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabDown, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabDown"}', value: 1}]
  - name: TrimtabNoLeader
    interval: 1m
    input_series:
      - series: 'trimtab_leader{job="trimtab",instance="a"}'
        values: '1x9 0x50'
      - series: 'trimtab_leader{job="trimtab",instance="b"}'
        values: '0x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabNoLeader, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabNoLeader"}', value: 1}]
  - name: TrimtabMemberStalled
    interval: 1m
    input_series: # one short stall, then a disk that hangs
      - series: 'trimtab_cluster_stalled{job="trimtab",instance="a",cause="disk"}'
        values: '0 1 0x8 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabMemberStalled, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabMemberStalled"}', value: 1}]
  - name: TrimtabMemberNotReady
    interval: 1m
    input_series:
      - series: 'trimtab_cluster_members{job="trimtab",instance="a"}'
        values: '2x60'
      - series: 'trimtab_cluster_ready{job="trimtab",instance="a"}'
        values: '1x60'
      - series: 'trimtab_cluster_ready{job="trimtab",instance="b"}'
        values: '1x9 0x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabMemberNotReady, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabMemberNotReady"}', value: 1}]
  - name: TrimtabFrequentElections
    interval: 1m
    input_series: # a rolling restart, then one election a minute
      - series: 'trimtab_cluster_term{job="trimtab",instance="a"}'
        values: '1 2 3 4x20 5+1x30'
    alert_rule_test:
      - {eval_time: 20m, alertname: TrimtabFrequentElections, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabFrequentElections"}', value: 1}]
  - name: TrimtabCertificateExpiring
    interval: 1m
    input_series: # ends after 21 days and 20 minutes
      - series: 'trimtab_certificate_expiry_timestamp_seconds{instance="a",use="cluster-certificate"}'
        values: '1815600x60'
    alert_rule_test:
      - {eval_time: 19m, alertname: TrimtabCertificateExpiring, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabCertificateExpiring"}', value: 1}]
  - name: TrimtabConfigurationMemoryFull
    interval: 1m
    input_series:
      - series: 'trimtab_configuration_bytes{instance="a"}'
        values: '70x19 90x40'
      - series: 'trimtab_configuration_limit_bytes{instance="a"}'
        values: '100x60'
    alert_rule_test:
      - {eval_time: 19m, alertname: TrimtabConfigurationMemoryFull, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabConfigurationMemoryFull"}', value: 1}]
  - name: TrimtabChangesFailing
    interval: 1m
    input_series:
      - series: 'trimtab_changes_total{instance="a",outcome="failed"}'
        values: '0x9 0+10x50'
      - series: 'trimtab_changes_total{instance="a",outcome="committed"}'
        values: '0+60x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabChangesFailing, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabChangesFailing"}', value: 1}]
  - name: TrimtabInternalErrors
    interval: 1m
    input_series:
      - series: 'trimtab_call_duration_seconds_count{instance="a",code="500"}'
        values: '0x9 0+1x50'
      - series: 'trimtab_call_duration_seconds_count{instance="a",code="404"}'
        values: '0+9x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabInternalErrors, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabInternalErrors"}', value: 1}]
  - name: TrimtabCommitsSlow
    interval: 1m
    input_series:
      - series: 'trimtab_commit_stage_duration_seconds_bucket{instance="a",stage="commit",le="0.1"}'
        values: '0+60x9 540x50'
      - series: 'trimtab_commit_stage_duration_seconds_bucket{instance="a",stage="commit",le="1.0"}'
        values: '0+60x60'
      - series: 'trimtab_commit_stage_duration_seconds_bucket{instance="a",stage="commit",le="+Inf"}'
        values: '0+60x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabCommitsSlow, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabCommitsSlow"}', value: 1}]
  - name: TrimtabDiskFilling
    interval: 1m
    input_series:
      - series: 'trimtab_store_disk_free_bytes{instance="a"}'
        values: '50x9 5x50'
      - series: 'trimtab_store_disk_size_bytes{instance="a"}'
        values: '100x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabDiskFilling, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabDiskFilling"}', value: 1}]
  - name: TrimtabHeapNearlyFull
    interval: 1m
    input_series:
      - series: 'jvm_memory_used_bytes{job="trimtab",instance="a",area="heap"}'
        values: '50x9 95x50'
      - series: 'jvm_memory_max_bytes{job="trimtab",instance="a",area="heap"}'
        values: '100x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabHeapNearlyFull, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabHeapNearlyFull"}', value: 1}]
  - name: TrimtabBackendUnreachable
    interval: 1m
    input_series:
      - series: 'trimtab_backend_out_of_sync{target="acme",backend="default",sync="unreachable"}'
        values: '_x10 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabBackendUnreachable, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabBackendUnreachable"}', value: 1}]
  - name: TrimtabBackendRefuses
    interval: 1m
    input_series:
      - series: 'trimtab_backend_out_of_sync{target="acme",backend="default",sync="refused"}'
        values: '_x10 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabBackendRefuses, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabBackendRefuses"}', value: 1}]
  - name: TrimtabBackendBehind
    interval: 1m
    input_series:
      - series: 'trimtab_backend_revisions_behind{target="acme",backend="default"}'
        values: '0x9 3x50'
      - series: 'trimtab_backend_out_of_sync{target="acme",backend="default",sync="pending"}'
        values: '1x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabBackendBehind, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabBackendBehind"}', value: 1}]
  - name: TrimtabBackendDrifted
    interval: 1m
    input_series:
      - series: 'trimtab_backend_out_of_sync{target="acme",backend="default",sync="drifted"}'
        values: '_x10 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabBackendDrifted, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabBackendDrifted"}', value: 1}]
  - name: TrimtabControllerUnhealthy
    interval: 1m
    input_series:
      - series: 'trimtab_controllers_unhealthy{instance="a",controller="retention"}'
        values: '0x9 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabControllerUnhealthy, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabControllerUnhealthy"}', value: 1}]
  - name: TrimtabWorkflowFailed
    interval: 1m
    input_series:
      - series: 'trimtab_workflow_instances{workflow="rollout",status="failed"}'
        values: '_x10 1x50'
      - series: 'trimtab_workflow_instances{workflow="rollout",status="running"}'
        values: '2x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabWorkflowFailed, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabWorkflowFailed"}', value: 1}]
  - name: TrimtabDialUnavailable
    interval: 1m
    input_series:
      - series: 'trimtab_dial_up{dial="upf-up"}'
        values: '1x9 0x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabDialUnavailable, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabDialUnavailable"}', value: 1}]
  - name: TrimtabLoopOutsideGuardRails
    interval: 1m
    input_series:
      - series: 'trimtab_loop_refusals_total{loop="balancer",reason="range"}'
        values: '0x9 0+2x50'
      - series: 'trimtab_loop_refusals_total{loop="balancer",reason="held"}'
        values: '0+6x60'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabLoopOutsideGuardRails, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabLoopOutsideGuardRails"}', value: 1}]
  - name: TrimtabGitError
    interval: 1m
    input_series:
      - series: 'trimtab_git_error{repository="main"}'
        values: '0x9 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabGitError, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabGitError"}', value: 1}]
  - name: TrimtabLatchHeldBack
    interval: 1m
    input_series:
      - series: 'trimtab_git_latch_alerts{repository="main"}'
        values: '0x9 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabLatchHeldBack, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabLatchHeldBack"}', value: 1}]
  - name: TrimtabAlarmsNotDelivered
    interval: 1m
    input_series:
      - series: 'trimtab_alarms{target="system",type="delivery-failed",severity="major"}'
        values: '0x9 1x50'
    alert_rule_test:
      - {eval_time: 9m, alertname: TrimtabAlarmsNotDelivered, exp_alerts: []}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TrimtabAlarmsNotDelivered"}', value: 1}]
