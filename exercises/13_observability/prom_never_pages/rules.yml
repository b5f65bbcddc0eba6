groups:
  - name: shop
    rules:
      - alert: InstanceDown
        expr: up{job="shop"} == 0
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $labels.instance }} can't be scraped."

      - alert: ServiceDown
        expr: sum by (job) (up{job="shop"}) < 2
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "Only {{ $value }} of the shop's three instances are up."

      - alert: ManyErrors
        expr: |
          sum by (job) (rate(http_requests_total{job="shop", status="500"}[1m]))
            / sum by (job) (rate(http_requests_total{job="shop"}[1m])) > 0.05
        for: 2m
        labels:
          severity: page
        annotations:
          summary: "{{ $value | humanizePercentage }} of the shop's requests fail."
