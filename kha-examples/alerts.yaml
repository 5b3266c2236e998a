# Example rules for Prometheus, for the metrics of `kha metrics`. They expect a job that runs it every 15 minutes.
groups:
  - name: kha
    rules:
      - alert: KhaMetricsMissing
        # Of all clusters, or of one that had them within the last day.
        expr: >-
          absent(kha_status_timestamp_seconds)
          or (max by (cluster) (max_over_time(kha_status_timestamp_seconds[1d])) unless on (cluster) kha_status_timestamp_seconds)
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Prometheus has no metrics of {{ or $labels.cluster \"any cluster\" }}. Check the job that runs kha metrics, and node_exporter."
      - alert: KhaMetricsStale
        expr: time() - kha_status_timestamp_seconds > 2 * 3600
        labels: {severity: warning}
        annotations:
          summary: "kha has not read {{ $labels.cluster }} for {{ $value | humanizeDuration }}. Check the job that runs kha metrics."
      - alert: KhaHostUnreachable
        expr: kha_host_reachable == 0
        for: 20m
        labels: {severity: warning}
        annotations:
          summary: "kha cannot reach {{ $labels.host }} of {{ $labels.cluster }}. kha status says why."
      - alert: KhaClusterDown
        expr: kha_down == 1
        labels: {severity: critical}
        annotations:
          summary: "The API of {{ $labels.cluster }} is down. Run kha verify."
      - alert: KhaStateUnknown
        # Hosts may be dead, or only kha's way to them. The metric kha_unknown has the reason.
        expr: kha_healthy == 0 unless on (cluster) kha_down
        for: 20m
        labels: {severity: critical}
        annotations:
          summary: "kha cannot tell whether {{ $labels.cluster }} works. Run kha verify."
      - alert: KhaNoFailureTolerated
        expr: kha_degraded == 1 unless on (cluster) kha_failures_tolerated > 0
        for: 20m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }} is degraded, and the next failure may stop it. Run kha verify."
      - alert: KhaClusterDegraded
        expr: kha_degraded == 1 and on (cluster) kha_failures_tolerated > 0
        for: 20m
        labels: {severity: critical}
        annotations:
          summary: "A part of {{ $labels.cluster }} has failed; its control plane can take another failure. Run kha verify."
      - alert: KhaCertificatesEnd
        # Keep the 21 days below pki.renewBefore, which is 30 by default: an apply renews nothing earlier.
        expr: min by (cluster) (kha_certificate_end_timestamp_seconds) - time() < 21 * 86400
        labels: {severity: critical}
        annotations:
          summary: "A certificate of {{ $labels.cluster }} has less than three weeks left. Run kha verify."
      - alert: KhaSnapshotsOld
        # The age is that at kha's last reading.
        expr: max by (cluster) (kha_status_timestamp_seconds) - max by (cluster) (kha_snapshot_timestamp_seconds) > 26 * 3600
        labels: {severity: critical}
        annotations:
          summary: "The newest snapshot of {{ $labels.cluster }} is {{ $value | humanizeDuration }} old. Run kha verify."
      - alert: KhaDrift
        expr: kha_differs == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }} differs from its definition. Run kha plan."
      - alert: KhaPlanRefused
        expr: kha_plan_errors > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The definition of {{ $labels.cluster }} cannot be applied. kha plan says why."
