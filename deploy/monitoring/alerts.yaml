# Prometheus alerting rules for Watchfire itself. Scrape every node of a cluster in the job "watchfire".
# Route the critical alerts to a receiver that does not depend on Watchfire.
groups:
  - name: watchfire
    rules:
      - alert: WatchfireDown
        expr: absent(up{job="watchfire"} == 1)
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Prometheus reaches no Watchfire node
          runbook: docs/runbooks/node-down.md
      - alert: WatchfireNodeDown
        expr: up{job="watchfire"} == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Prometheus cannot scrape {{ $labels.instance }}
          runbook: docs/runbooks/node-down.md
      - alert: WatchfireNoLeader
        expr: max by (job) (watchfire_raft_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No reachable Watchfire node is the leader
          runbook: docs/runbooks/lost-quorum.md
      - alert: WatchfireSplitBrain
        expr: sum by (job) (watchfire_raft_leader) > 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: More than one Watchfire node is the leader
          runbook: docs/runbooks/split-brain.md
      - alert: WatchfireFrequentElections
        expr: max by (job) (changes(watchfire_raft_term[30m])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Watchfire held more than five elections in 30 minutes
          runbook: docs/runbooks/network.md
      - alert: WatchfireDegradedMode
        expr: watchfire_last_gasp == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} sends pages without a quorum
          runbook: docs/runbooks/lost-quorum.md
      - alert: WatchfireNodeParked
        expr: watchfire_parked == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} is parked and applies no writes
          runbook: docs/runbooks/parked-node.md
      - alert: WatchfireNodeFenced
        expr: watchfire_raft_fenced == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} is fenced because its state differs
          runbook: docs/runbooks/damaged-disk.md
      - alert: WatchfireNodeQuarantined
        expr: max by (job, peer) (watchfire_peer_misled) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.peer }} is quarantined
          runbook: docs/runbooks/quarantined-node.md
      - alert: WatchfirePeerUnhealthy
        expr: max by (job, peer) (watchfire_member_verdict) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.peer }} is down or only partly reachable
          runbook: docs/runbooks/network.md
      - alert: WatchfireSpoolNotDrained
        expr: watchfire_spool_items > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} holds alerts that are not replicated; keep its disk
          runbook: docs/runbooks/refused-spool.md
      - alert: WatchfireSpoolFull
        expr: increase(watchfire_spool_refused_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: Node {{ $labels.instance }} refuses alerts because its spool is full
          runbook: docs/runbooks/lost-quorum.md
      - alert: WatchfireNotificationsFailing
        expr: >-
          sum by (job) (increase(watchfire_page_attempts_total{outcome=~"unreachable|unknown|busy|refused"}[15m]))
          > sum by (job) (increase(watchfire_page_attempts_total{outcome=~"sent|delivered"}[15m]))
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Most notification attempts fail
          runbook: docs/runbooks/undeliverable.md
      - alert: WatchfireProviderChecksFailing
        expr: increase(watchfire_provider_probe_failures_total[15m]) > 0
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: Provider health checks fail on {{ $labels.instance }}; run watchfire provider probes
          runbook: docs/runbooks/undeliverable.md
      - alert: WatchfireAlertsRejected
        expr: increase(watchfire_intake_refused_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} rejected alerts with a wrong integration key or body
      - alert: WatchfireHeartbeatFailing
        expr: watchfire_outside_heartbeat_failing == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} cannot send its outside heartbeat
      - alert: WatchfireDiskLow
        expr: watchfire_disk_low == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: Node {{ $labels.instance }} is low on disk space
          runbook: docs/runbooks/disk-full.md
      - alert: WatchfireDiskSlow
        expr: histogram_quantile(0.99, rate(watchfire_log_commit_seconds_bucket[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Disk syncs on {{ $labels.instance }} take more than 500 ms
          runbook: docs/runbooks/damaged-disk.md
      - alert: WatchfireClockSkew
        expr: abs(watchfire_clock_ahead_seconds) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The clock of {{ $labels.instance }} is off by more than a second
          runbook: docs/runbooks/clock-skew.md
      - alert: WatchfireBackupsFailing
        expr: >-
          watchfire_backup_log_age_seconds > 300 or watchfire_backup_log_age_seconds < 0
          or increase(watchfire_backup_failures_total[10m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The backups of {{ $labels.instance }} fail or are missing
          runbook: docs/runbooks/backup-failure.md
      - alert: WatchfireCertificateExpiresSoon
        expr: watchfire_certificate_expires_in_seconds < 14 * 86400
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The certificate of {{ $labels.instance }} expires within 14 days
          runbook: docs/runbooks/certificate-expiry.md
      - alert: WatchfireCertificateExpiresVerySoon
        expr: watchfire_certificate_expires_in_seconds < 3 * 86400
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The certificate of {{ $labels.instance }} expires within 3 days
          runbook: docs/runbooks/certificate-expiry.md
      - alert: WatchfirePublicCertificateExpiresSoon
        expr: watchfire_public_certificate_expires_at_seconds - time() < 14 * 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The public certificate of {{ $labels.instance }} expires within 14 days
          runbook: docs/runbooks/certificate-expiry.md
