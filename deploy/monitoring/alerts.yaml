# Alerts for a server that is scraped as the job "trimtab". Each has a runbook in docs/runbooks.md.
groups:
  - name: trimtab
    rules:
      - alert: TrimtabDown
        expr: up{job="trimtab"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} does not answer scrapes.'
          runbook: docs/runbooks.md#trimtabdown
      - alert: TrimtabNoLeader
        expr: max by (job) (trimtab_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: 'No node runs the services, so nothing can be read or changed.'
          runbook: docs/runbooks.md#trimtabnoleader
      - alert: TrimtabMemberStalled
        expr: trimtab_cluster_stalled == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} takes no writes. The cause is {{ $labels.cause }}.'
          runbook: docs/runbooks.md#trimtabmemberstalled
      - alert: TrimtabMemberNotReady
        expr: sum by (job) (trimtab_cluster_ready) < max by (job) (trimtab_cluster_members)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Only {{ $value }} members of the cluster are ready.'
          runbook: docs/runbooks.md#trimtabmembernotready
      - alert: TrimtabFrequentElections
        expr: max by (job) (changes(trimtab_cluster_term[30m])) > 4
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster has had at least {{ $value }} elections in 30 minutes.'
          runbook: docs/runbooks.md#trimtabfrequentelections
      - alert: TrimtabCertificateExpiring
        expr: trimtab_certificate_expiry_timestamp_seconds - time() < 21 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The certificate of {{ $labels.use }} on {{ $labels.instance }} ends within 21 days, or has ended.'
          runbook: docs/runbooks.md#trimtabcertificateexpiring
      - alert: TrimtabConfigurationMemoryFull
        expr: trimtab_configuration_bytes / trimtab_configuration_limit_bytes > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The configurations take {{ $value | humanizePercentage }} of the memory that they may have.'
          runbook: docs/runbooks.md#trimtabconfigurationmemoryfull
      - alert: TrimtabChangesFailing
        expr: |
          sum by (instance) (rate(trimtab_changes_total{outcome="failed"}[5m]))
            / sum by (instance) (rate(trimtab_changes_total[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'More than 5 % of the changes on {{ $labels.instance }} fail for reasons of the server.'
          runbook: docs/runbooks.md#trimtabchangesfailing
      - alert: TrimtabInternalErrors
        expr: sum by (instance) (rate(trimtab_call_duration_seconds_count{code=~"500|INTERNAL"}[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Calls to {{ $labels.instance }} end in internal errors.'
          runbook: docs/runbooks.md#trimtabinternalerrors
      - alert: TrimtabCommitsSlow
        expr: |
          histogram_quantile(0.99,
            sum by (instance, le) (rate(trimtab_commit_stage_duration_seconds_bucket{stage="commit"}[5m]))) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'The slowest 1 % of the commits on {{ $labels.instance }} take more than 250 ms.'
          runbook: docs/runbooks.md#trimtabcommitsslow
      - alert: TrimtabDiskFilling
        expr: trimtab_store_disk_free_bytes / trimtab_store_disk_size_bytes < 0.1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: 'The data disk of {{ $labels.instance }} is more than 90 % full.'
          runbook: docs/runbooks.md#trimtabdiskfilling
      - alert: TrimtabHeapNearlyFull
        expr: |
          min_over_time(jvm_memory_used_bytes{job="trimtab",area="heap"}[10m])
            / jvm_memory_max_bytes{job="trimtab",area="heap"} > 0.85
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The heap of {{ $labels.instance }} stays above 85 %.'
          runbook: docs/runbooks.md#trimtabheapnearlyfull
      - alert: TrimtabBackendUnreachable
        expr: trimtab_backend_out_of_sync{sync="unreachable"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Backend {{ $labels.backend }} of target {{ $labels.target }} cannot be reached.'
          runbook: docs/runbooks.md#trimtabbackendunreachable
      - alert: TrimtabBackendRefuses
        expr: trimtab_backend_out_of_sync{sync="refused"} == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: 'Backend {{ $labels.backend }} of target {{ $labels.target }} refuses its configuration.'
          runbook: docs/runbooks.md#trimtabbackendrefuses
      - alert: TrimtabBackendBehind
        expr: |
          trimtab_backend_revisions_behind > 0
            and on (instance, target, backend) trimtab_backend_out_of_sync{sync="pending"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Backend {{ $labels.backend }} of target {{ $labels.target }} has been behind for 10 minutes.'
          runbook: docs/runbooks.md#trimtabbackendbehind
      - alert: TrimtabBackendDrifted
        expr: trimtab_backend_out_of_sync{sync="drifted"} == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Backend {{ $labels.backend }} of target {{ $labels.target }} differs from its configuration.'
          runbook: docs/runbooks.md#trimtabbackenddrifted
      - alert: TrimtabControllerUnhealthy
        expr: trimtab_controllers_unhealthy > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Controller {{ $labels.controller }} on {{ $labels.instance }} has a problem.'
          runbook: docs/runbooks.md#trimtabcontrollerunhealthy
      - alert: TrimtabWorkflowFailed
        expr: trimtab_workflow_instances{status="failed"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'Instances of workflow {{ $labels.workflow }} have failed and wait for a decision.'
          runbook: docs/runbooks.md#trimtabworkflowfailed
      - alert: TrimtabDialUnavailable
        expr: trimtab_dial_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Dial {{ $labels.dial }} has no values.'
          runbook: docs/runbooks.md#trimtabdialunavailable
      - alert: TrimtabLoopOutsideGuardRails
        expr: sum by (loop) (increase(trimtab_loop_refusals_total{reason=~"not-owned|value|range|step"}[15m])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Loop {{ $labels.loop }} keeps asking for changes that its rules forbid.'
          runbook: docs/runbooks.md#trimtabloopoutsideguardrails
      - alert: TrimtabGitError
        expr: trimtab_git_error > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Repository {{ $labels.repository }} is not followed or written in full.'
          runbook: docs/runbooks.md#trimtabgiterror
      - alert: TrimtabLatchHeldBack
        expr: trimtab_git_latch_alerts > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A value of repository {{ $labels.repository }} is not latched until somebody looks at it.'
          runbook: docs/runbooks.md#trimtablatchheldback
      - alert: TrimtabAlarmsNotDelivered
        expr: trimtab_alarms{type="delivery-failed"} > 0 or trimtab_alarms_fresh == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A route of alarms fails, or the alarm list is not fresh.'
          runbook: docs/runbooks.md#trimtabalarmsnotdelivered
