# Alert rules for Prometheus. They expect the scrape job "diminuendo". See docs/operate/monitoring.md.
groups:
  - name: diminuendo
    rules:
      - alert: DiminuendoDown
        expr: up{job="diminuendo"} == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The gateway {{ $labels.instance }} does not answer.

      - alert: DiminuendoStorageStalled
        expr: diminuendo_storage_stalled == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The gateway {{ $labels.instance }} cannot store events. Free some disk space.

      - alert: DiminuendoDiskLow
        expr: diminuendo_disk_free_bytes < clamp_max(0.15 * diminuendo_disk_size_bytes, 50 * 2^30)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.folder }} disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left. Run diminuendo doctor.

      - alert: DiminuendoDiskCritical
        expr: diminuendo_disk_free_bytes < clamp_max(0.05 * diminuendo_disk_size_bytes, 5 * 2^30)
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The {{ $labels.folder }} disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left. Run diminuendo doctor.

      - alert: DiminuendoDiskFilling
        expr: >-
          predict_linear(diminuendo_disk_free_bytes[1d], 4 * 86400) < 0
          and diminuendo_disk_free_bytes < 0.4 * diminuendo_disk_size_bytes
        for: 2h
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.folder }} disk of {{ $labels.instance }} will be full within four days.

      - alert: DiminuendoTurnsWaiting
        expr: diminuendo_waiting_agents > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Turns on {{ $labels.instance }} wait for an agent. Add memory or gateways, or raise MAX_RUNNING_AGENTS.

      - alert: DiminuendoWorkersMissing
        expr: max by (labels) (diminuendo_cluster_waiting_turns) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Turns wait for a worker with the labels "{{ $labels.labels }}". Start one, or check the autoscaler.

      - alert: DiminuendoTurnsFailing
        expr: >-
          sum by (job) (increase(diminuendo_turns_total{outcome!~"ok|stopped"}[15m])) >= 5
          > 0.2 * sum by (job) (increase(diminuendo_turns_total[15m]))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than a fifth of the turns fail. The label outcome of diminuendo_turns_total has the error codes.

      - alert: DiminuendoRequestsFailing
        expr: >-
          sum by (job) (increase(diminuendo_http_requests_total{status=~"5..",operation!~"Operations.*"}[15m])) >= 5
          > 0.05 * sum by (job) (increase(diminuendo_http_requests_total{operation!~"Operations.*"}[15m]))
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: More than 5 % of the HTTP requests fail. See the log.

      - alert: DiminuendoHeartbeatLate
        expr: diminuendo_cluster_beat_age_seconds > 2
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: PostgreSQL does not store the heartbeats of {{ $labels.instance }} in time.

      - alert: DiminuendoSessionsUnstored
        expr: diminuendo_cluster_unstored_sessions > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: The gateway {{ $labels.instance }} cannot store the files of sessions. Check the bucket.
