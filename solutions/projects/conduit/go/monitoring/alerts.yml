groups:
  - name: conduit
    rules:
      # rate comes before sum, so that it can recognize the restart of a single replica.
      - alert: ConduitHighErrorRate
        expr: |
          sum(rate(http_requests_total{job="conduit", status=~"5.."}[2m]))
            / sum(rate(http_requests_total{job="conduit"}[2m])) > 0.05
        for: 5m
        labels:
          severity: page
        annotations:
          summary: More than 5% of requests are failing.

      # Every replica reports the same backlog, so sum would count it several times.
      - alert: ConduitOutboxBacklog
        expr: max(outbox_pending_notifications{job="conduit"}) > 10
        for: 5m
        labels:
          severity: ticket
        annotations:
          summary: More than 10 notifications are waiting for delivery.
