# Cases for `promtool test rules`. The instance a leads at first; a standby has the same series, which stay at 0.
rule_files: [hotfleet.rules]
evaluation_interval: 1m
tests:
  - name: a restart and a change of leader raise nothing
    interval: 1m
    input_series:
      - &running {series: 'up{namespace="hotfleet", job="patch-service"}', values: 1x200}
      - {series: 'hotfleet_patch_round_seconds_count{pod="a"}', values: 0+100x10 0x30}
      - {series: 'hotfleet_patch_round_seconds_sum{pod="a"}', values: 0+10x10 0x30}
      - {series: 'hotfleet_patch_round_seconds_count{pod="b"}', values: 0x11 0+100x29}
      - {series: 'hotfleet_patch_round_seconds_sum{pod="b"}', values: 0x11 0+10x29}
      - {series: 'hotfleet_patch_missed_wakeups_total{pod="a"}', values: 0x40}
    promql_expr_test:
      - {eval_time: 40m, expr: 'count_over_time(ALERTS{alertstate="firing"}[40m])', exp_samples: []}

  - name: no round ends any more
    interval: 1m
    input_series:
      - *running
      - {series: 'hotfleet_patch_round_seconds_count{pod="a"}', values: 0+100x10 1000x20}
      - {series: 'hotfleet_patch_round_seconds_sum{pod="a"}', values: 0+10x10 100x20}
    promql_expr_test:
      - {eval_time: 17m, expr: &firing 'count by (alertname) (ALERTS{alertstate="firing"})', exp_samples: []}
      - {eval_time: 21m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetRoundsStopped"}', value: 1}]}

  - name: one instance finds a fleet without rounds, which then recovers
    interval: 1m
    input_series:
      - *running
      - {series: 'hotfleet_patch_unscheduled_fleets{pod="a"}', values: 0x20}
      - {series: 'hotfleet_patch_unscheduled_fleets{pod="b"}', values: 0x4 1x9 0x5}
    promql_expr_test:
      - {eval_time: 4m, expr: *firing, exp_samples: []}
      - {eval_time: 6m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetFleetNotScheduled"}', value: 1}]}
      - {eval_time: 18m, expr: *firing, exp_samples: []}

  - name: the gauges of the fleets cannot be read
    interval: 1m
    input_series:
      - *running
      - {series: 'up{job="hotfleet-fleets"}', values: 1x4 0x15}
    promql_expr_test:
      - {eval_time: 12m, expr: *firing, exp_samples: []}
      - {eval_time: 18m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetFleetsNotScraped"}', value: 1}]}

  - name: a task fails briefly, and later for good
    interval: 1m
    input_series:
      - *running
      - {series: 'hotfleet_task_failures_total{job="patch-service"}', values: 0+1x10 10x89 10+1x90}
    promql_expr_test:
      - {eval_time: 90m, expr: *firing, exp_samples: []}
      - {eval_time: 170m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetTaskFailing"}', value: 1}]}

  - name: rounds take ten seconds, and then recover
    interval: 1m
    input_series:
      - *running
      - {series: 'hotfleet_patch_round_seconds_count{pod="a"}', values: 0+5x15 175+100x10}
      - {series: 'hotfleet_patch_round_seconds_sum{pod="a"}', values: 0+50x15 760+10x10}
    promql_expr_test:
      - {eval_time: 5m, expr: *firing, exp_samples: []}
      - {eval_time: 15m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetRoundsSlow"}', value: 1}]}
      - {eval_time: 25m, expr: *firing, exp_samples: []}

  - name: one missed wake-up is shown for an hour
    interval: 1m
    input_series:
      - *running
      - {series: 'hotfleet_patch_missed_wakeups_total{pod="a"}', values: 0x4 1x70}
    promql_expr_test:
      - {eval_time: 6m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetWakeupsMissed"}', value: 1}]}
      - {eval_time: 70m, expr: *firing, exp_samples: []}

  - name: the last pod of patch-service is gone
    interval: 1m
    input_series:
      - {series: 'up{namespace="hotfleet", job="patch-service"}', values: 1x4 stale}
    promql_expr_test:
      - {eval_time: 8m, expr: *firing, exp_samples: []}
      - {eval_time: 11m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetSchedulerMissing"}', value: 1}]}

  - name: a backup fails, and the next one succeeds
    interval: 1m
    input_series:
      - *running
      - {series: 'hotfleet_backup_failed{pod="a"}', values: 0x4 1x9 0x5}
    promql_expr_test:
      - {eval_time: 4m, expr: *firing, exp_samples: []}
      - {eval_time: 6m, expr: *firing, exp_samples: [{labels: '{alertname="HotfleetBackupFailed"}', value: 1}]}
      - {eval_time: 18m, expr: *firing, exp_samples: []}
