groups:
  - name: conduit
    rules:
      # `rate` comes before `sum`, so that it can detect each replica's counter resets.
      - alert: ConduitHighErrorRate
        expr: |
          sum(rate(http_requests_total{job="conduit", status=~"5.."}[2m]))
            / sum(rate(http_requests_total{job="conduit"}[2m]))
            > 0.05
        for: 5m
        labels:
          severity: page
        annotations:
          summary: "{{ $value | humanizePercentage }} of Conduit's requests are failing."

      # Every replica reports the same backlog, so `sum` would count it several times.
      - alert: ConduitOutboxBacklog
        expr: max(outbox_pending_notifications{job="conduit"}) > 10
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $value }} notifications are waiting to be delivered."
