# `backlings serve` runs Prometheus with this file and rules.yml, so that you have alerts to route.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - rules.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: [alertmanager:9093]

scrape_configs:
  - job_name: shop
    static_configs:
      - targets: [shop-1:8080, shop-2:8080, shop-3:8080]

  - job_name: payments
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: [payments:8080]
