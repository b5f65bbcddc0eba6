# The `for` durations are short, because you are waiting for these alerts.
groups:
  - name: services
    rules:
      - alert: InstanceDown
        expr: up == 0
        for: 30s
        labels:
          severity: ticket
        annotations:
          summary: "{{ $labels.instance }} can't be scraped."

      - alert: ServiceDown
        expr: avg by (job) (up) < 0.5
        for: 30s
        labels:
          severity: page
        annotations:
          summary: "Most instances of {{ $labels.job }} are down."

      - alert: ManyErrors
        expr: |
          sum by (job) (rate(http_requests_total{status="5xx"}[1m]))
            / sum by (job) (rate(http_requests_total[1m])) > 0.05
        for: 30s
        labels:
          severity: page
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.job }} fail."
