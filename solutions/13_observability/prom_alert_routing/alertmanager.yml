route:
  receiver: tickets
  # Every route inherits these settings, unless it has its own.
  group_by: [job]
  group_wait: 2m
  group_interval: 10m
  repeat_interval: 24h
  routes:
    - matchers: [severity="page"]
      receiver: shop-pager
      group_wait: 30s
      group_interval: 1m
      repeat_interval: 1h
      continue: true
      routes:
        - matchers: [job="payments"]
          receiver: payments-pager

    # The root only handles an alert that no child matches, so pages need this route.
    - receiver: tickets

receivers:
  - name: shop-pager
    webhook_configs:
      - url: http://pager:8080/shop
  - name: payments-pager
    webhook_configs:
      - url: http://pager:8080/payments
  - name: tickets
    webhook_configs:
      - url: http://tickets:8080/alerts

inhibit_rules:
  # `equal` is also true if both alerts lack the label, so the source has to have one.
  - source_matchers: [severity="page", job!=""]
    target_matchers: [severity="ticket"]
    equal: [job]
