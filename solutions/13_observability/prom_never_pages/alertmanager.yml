route:
  receiver: tickets
  group_by: [environment, job]
  group_interval: 1m
  routes:
    - matchers: [environment="staging"]
      receiver: nobody

    # The first matching route wins, so this one comes before the route for all of the shop's alerts.
    - matchers: [severity="page"]
      receiver: pager

    # The shop's team wanted fewer reminders about its tickets.
    - matchers: [job="shop"]
      receiver: tickets
      repeat_interval: 24h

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
    # No alert has a label named `env`, and two missing labels are equal.
    equal: [job, environment]
