# Production's alerts go to the pager or to the ticket queue. The next lab is about this file.
route:
  receiver: nobody
  group_by: [alertname]
  group_interval: 1m
  routes:
    - matchers: [environment="production", severity="page"]
      receiver: pager
    - matchers: [environment="production"]
      receiver: tickets

receivers:
  - name: nobody
  - name: pager
    webhook_configs:
      - url: http://pager:8080/shop
  - name: tickets
    webhook_configs:
      - url: http://tickets:8080/alerts
