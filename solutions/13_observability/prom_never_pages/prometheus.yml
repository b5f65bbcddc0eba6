global:
  # `rate` needs two samples in its range, so a range of 1m needs a much shorter interval.
  scrape_interval: 15s
  evaluation_interval: 30s
  external_labels:
    environment: production

rule_files:
  # A pattern that matches no file isn't an error, but a missing file is one for promtool.
  - rules.yml

alerting:
  alertmanagers:
    - static_configs:
        # 9094 is the port on which Alertmanager's replicas talk to each other.
        - targets: [alertmanager:9093]

scrape_configs:
  - job_name: shop
    static_configs:
      - targets: [shop-1:8080, shop-2:8080, shop-3:8080]
