apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: hotfleet}
spec:
  groups:
    - name: hotfleet
      rules:
        - alert: HotfleetServiceDown
          expr: up{namespace="hotfleet", job=~"licensing-service|patch-service|node-simulator"} == 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: "{{ $labels.pod }} is not responding"
            description: "Prometheus cannot scrape this instance of {{ $labels.job }}. Check the pod's events and log."
        - alert: HotfleetSchedulerMissing
          expr: absent(up{namespace="hotfleet", job="patch-service"})
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: "Prometheus finds no instance of patch-service"
            description: "No commands are issued, and no other alert about the fleets can fire. Check whether its pods are pending, or were scaled to zero."
        - alert: HotfleetErrors
          expr: sum by (job) (rate(http_server_requests_seconds_count{namespace="hotfleet", status=~"5..", status!="503"}[5m])) > 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.job }} is returning server errors"
            description: "Requests fail with a 5xx status other than 503. The service's log has the exceptions."
        - alert: HotfleetOverloaded
          expr: sum by (job) (rate(http_server_requests_seconds_count{namespace="hotfleet", status="503"}[5m])) > 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.job }} is rejecting requests with status 503"
            description: "A limit has been reached, or the database is unavailable. Check the database, then add replicas."
        - alert: HotfleetDiskLow
          expr: max(hotfleet_disk_low) > 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "The disk of the Hotfleet server has less than 1 GiB free"
            description: "Delete old backups and logs, or enlarge the disk."
        - alert: HotfleetDiskFull
          expr: max(hotfleet_disk_full) > 0
          for: 0m
          labels: {severity: critical}
          annotations:
            summary: "The disk of Hotfleet's database is full"
            description: "Reports are not stored, and rollouts do not continue. Free space on that disk."
        - alert: HotfleetBackupFailed
          expr: max(hotfleet_backup_failed) > 0
          for: 0m
          labels: {severity: warning}
          annotations:
            summary: "The scheduled backup of Hotfleet's database has failed or is overdue"
            description: "On Kubernetes, check the events and the log of the Deployment postgres-backup. On one server, hotfleet status shows the cause."
        - alert: HotfleetRoundsStopped
          expr: sum(increase(hotfleet_patch_round_seconds_count[5m])) == 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: "No instance of patch-service is scheduling the live fleets"
            description: "No commands are issued, and no rollout is stopped. GET /api/v1/leader shows whether there is a leader; its log shows a round that hangs."
        - alert: HotfleetFleetNotScheduled
          expr: max(hotfleet_patch_unscheduled_fleets) > 0
          for: 0m
          labels: {severity: critical}
          annotations:
            summary: "{{ $value }} real fleets have had no successful round for five minutes"
            description: "They get no commands, and a bad update is not stopped. The log of patch-service names the fleets and the cause."
        - alert: HotfleetTaskFailing
          expr: sum by (job) (increase(hotfleet_task_failures_total[15m])) > 0
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: "A background task of {{ $labels.job }} has kept failing for an hour"
            description: "The service's log names the task and the cause of its first failure."
        - alert: HotfleetRoundsSlow
          expr: sum(rate(hotfleet_patch_round_seconds_sum[5m])) / sum(rate(hotfleet_patch_round_seconds_count[5m])) > 5
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "A scheduling round for the live fleets takes {{ $value | humanizeDuration }} on average"
            description: "Commands and stops are delayed by as much. Check the leader's processor use, and the load and the disk latency of the database."
        - alert: HotfleetWakeupsMissed
          expr: sum(increase(hotfleet_patch_missed_wakeups_total[1h])) > 0
          for: 0m
          labels: {severity: warning}
          annotations:
            summary: "patch-service noticed late that machines had work to do"
            description: "The periodic sweep has caught up, but this is a bug in Hotfleet. Report it with the leader's log."
        - alert: HotfleetEntitlementRenewalFailing
          expr: max(hotfleet_patch_entitlement_renewals_failing) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "patch-service cannot renew the entitlements of {{ $value }} fleets"
            description: "Their rollouts will wait once the entitlements expire. GET /api/v1/fleets/FLEET/entitlements/renewal shows the cause."
        - alert: HotfleetFleetsNotScraped
          expr: up{job="hotfleet-fleets"} == 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "Prometheus cannot read the gauges of the fleets"
            description: "No alert about a fleet can fire meanwhile. Check the target's error in Prometheus, and the log of patch-service."
    # These rules need the job that scrapes /api/v1/metrics; see docs/integrations/prometheus.md.
    - name: hotfleet-fleets
      rules:
        - alert: HotfleetMachinesExposed
          expr: hotfleet_exposure_days > 14
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: "Machines in fleet {{ $labels.fleet }} have lacked a security update for more than 14 days"
            description: "They run {{ $labels.product }} in ring {{ $labels.ring }}{{ with $labels.cluster }}, cluster {{ . }}{{ end }}. Check what their rollout is waiting for."
        - alert: HotfleetMachinesOffTrack
          expr: sum by (fleet) (delta(hotfleet_machines_off_track[1d])) > 0
          for: 10m
          labels: {severity: info}
          annotations:
            summary: "Machines in fleet {{ $labels.fleet }} have left the hotpatch track"
            description: "They need updates with a restart until they install the next baseline. Check which update they installed."
        - alert: HotfleetMachinesHeld
          expr: sum by (fleet, ring) (hotfleet_machines_held) > 0
          for: 1d
          labels: {severity: warning}
          annotations:
            summary: "Machines in ring {{ $labels.ring }} of fleet {{ $labels.fleet }} have been held for a day"
            description: "The rollout's units show the reason for each hold."
        - alert: HotfleetMachinesWithoutEntitlement
          expr: hotfleet_machines_without_entitlement > 0
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: "{{ $value }} machines in fleet {{ $labels.fleet }} have no usable entitlement"
            description: "GET /api/v1/fleets/{{ $labels.fleet }}/entitlements/renewal shows the cause."
        - alert: HotfleetRolloutStopped
          expr: hotfleet_rollouts_stopped > 0 or hotfleet_rollouts_undoing > 0
          for: 0m
          labels: {severity: critical}
          annotations:
            summary: "A rollout in fleet {{ $labels.fleet }} was stopped or is being undone"
            description: "Review the failures. hotfleet rollout status shows the harmful update and what to do."
        - alert: HotfleetSlotOverdue
          expr: hotfleet_slots_overdue > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "A machine in fleet {{ $labels.fleet }} has not released its restart slot"
            description: "The slot's lease has expired, and the other nodes of its cluster are waiting. Check whether the machine has restarted."
        - alert: HotfleetRunNotStopped
          expr: hotfleet_runs_not_stopped > 0
          for: 1m
          labels: {severity: critical}
          annotations:
            summary: "An Update Manager run in fleet {{ $labels.fleet }} was neither permitted nor cancelled"
            description: "It may restart machines without coordination. Cancel it in Azure, and check the machines that it covers."
        - alert: HotfleetDeliveriesDead
          expr: hotfleet_deliveries_dead > 0
          for: 0m
          labels: {severity: warning}
          annotations:
            summary: "Webhook deliveries in fleet {{ $labels.fleet }} have failed and are no longer retried"
            description: "GET /api/v1/fleets/{{ $labels.fleet }}/deliveries?state=DEAD shows the errors. Fix the cause, then retry the deliveries."
        - alert: HotfleetMessageTargetFailing
          expr: hotfleet_message_targets_failing > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "E-mail or Teams messages of fleet {{ $labels.fleet }} are not being delivered"
            description: "'hotfleet notify list {{ $labels.fleet }}' shows the error. Fix the cause, then send a test."
        - alert: HotfleetProblemLasting
          expr: hotfleet_problem_age_days{kind!~"UNATTENDED|APPROVAL|PAUSED"} > 1
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "Fleet {{ $labels.fleet }} has had a problem of the kind {{ $labels.kind }} for more than a day"
            description: "'hotfleet fleet show {{ $labels.fleet }}' shows its cause, its machines and the remedy."
        - alert: HotfleetCatalogueOld
          expr: hotfleet_catalogue_age_days > 35
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: "The catalogue lacks the latest Patch Tuesday of {{ $labels.product }}"
            description: "Its updates are not rolled out, and exposure is understated. Import the latest releases."
        - alert: HotfleetAlertHeartbeatMissing
          expr: hotfleet_alert_heartbeat_missing > 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "Fleet {{ $labels.fleet }} is held because Alertmanager's heartbeat has stopped"
            description: "Check the heartbeat rule, Alertmanager's route and receiver, and the expiry of its token."
        - alert: HotfleetMachinesUnhealthy
          expr: hotfleet_machines_unhealthy > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: "{{ $value }} machines in fleet {{ $labels.fleet }} are unhealthy after an update"
            description: "hotfleet machine list {{ $labels.fleet }} --unhealthy lists them. Block the update, or accept them."
        - alert: HotfleetHealthFinding
          expr: hotfleet_health_findings > 0
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "Machines in fleet {{ $labels.fleet }} behave differently since an update"
            description: "hotfleet rollout health {{ $labels.fleet }} shows the findings. Block the update, or dismiss them."
        - alert: HotfleetHealthVerdictLate
          expr: hotfleet_health_backlog_minutes > 30
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "The signals of fleet {{ $labels.fleet }} are not being judged"
            description: "With healthFindings: hold, installations wait. Check the log of patch-service's leader."
        - alert: HotfleetMachinesMissedReleases
          expr: sum by (fleet, product, ring) (hotfleet_machines_two_releases_behind) > 0
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: "{{ $value }} machines in fleet {{ $labels.fleet }} have missed two releases"
            description: "They run {{ $labels.product }} in ring {{ $labels.ring }}. Check whether they were skipped, or are offered only a blocked update."
        - alert: HotfleetUnknownUpdateOffered
          expr: hotfleet_unknown_offers > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "Machines in fleet {{ $labels.fleet }} are offered an update that the catalogue lacks"
            description: "hotfleet fleet show {{ $labels.fleet }} names it. Import the latest releases."
