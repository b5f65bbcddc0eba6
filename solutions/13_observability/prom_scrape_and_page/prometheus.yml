global:
  scrape_interval: 15s
  evaluation_interval: 15s
  # These are added to every alert as it leaves this Prometheus.
  external_labels:
    environment: production

rule_files:
  - rules.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: [alertmanager:9093]

scrape_configs:
  - job_name: shop
    static_configs:
      - targets: [shop-1:8080, shop-2:8080]
        labels:
          zone: a
      - targets: [shop-3:8080]
        labels:
          zone: b

  - job_name: payments
    # Spring Boot's Actuator serves its metrics here, and not at the default of /metrics.
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: [payments:8080]
