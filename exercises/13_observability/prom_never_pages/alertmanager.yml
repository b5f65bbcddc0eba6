route:
  receiver: tickets
  group_by: [environment, job]
  group_interval: 1m
  routes:
    - matchers: [environment="staging"]
      receiver: nobody

    # The shop's team wanted fewer reminders about its tickets.
    - matchers: [job="shop"]
      receiver: tickets
      repeat_interval: 24h

    - matchers: [severity="page"]
      receiver: pager

receivers:
  - name: nobody
  - name: pager
    webhook_configs:
      - url: http://pager:8080/shop
  - name: tickets
    webhook_configs:
      - url: http://tickets:8080/alerts

inhibit_rules:
  - source_matchers: [alertname="ServiceDown"]
    target_matchers: [alertname="ManyErrors"]
    equal: [job, env]
