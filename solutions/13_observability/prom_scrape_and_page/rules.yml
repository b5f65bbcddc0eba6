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

      - alert: ShopDown
        # `count(up == 1)` would return nothing once the last instance is down, but the sum is 0.
        expr: sum by (job) (up{job="shop"}) < 2
        # `for` ignores a short outage, and `keep_firing_for` ignores a short recovery.
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: page
        annotations:
          # A changing value belongs here. In a label, each new value would be a new alert.
          summary: "Only {{ $value }} of the shop's three instances are up."
