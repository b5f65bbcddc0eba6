# Lab: Repair a Prometheus and Alertmanager stack that never pages
#
# Half of the shop's requests failed for two hours last night, and the pager stayed silent. Both servers
# were running, and `promtool` and `amtool` accept all three files. Find the mistakes in
# prometheus.yml, rules.yml and alertmanager.yml, and fix them. There are several, and each hides the next.
#
# Start with `backlings serve prom_never_pages`, where the outage is still going on. Follow the alert
# from the targets to the pager, and find the first place where it's missing.
#
# 1. Prometheus scrapes shop-1:8080, shop-2:8080 and shop-3:8080 as the job `shop`, and loads rules.yml.
# 2. When 10% or more of the shop's requests fail, `ManyErrors` fires within 10 minutes, with job="shop"
#    and severity="page". It keeps firing as long as they do.
# 3. It doesn't fire when 2% of the requests fail.
# 4. Alerts go to alertmanager:9093, with the label environment="production".
# 5. Production's pages go to http://pager:8080/shop, with a `group_wait` of at most a minute. Its
#    tickets only go to http://tickets:8080/alerts.
# 6. Staging's Prometheus uses the same Alertmanager. Its alerts have environment="staging", and notify
#    nobody.
# 7. `ServiceDown` inhibits `ManyErrors`, but only for the same job in the same environment.
#
# Example: staging's shop has been down for weeks, and nobody minds. At 3:00, half of production's
# requests start to fail. The pager gets `ManyErrors` by 3:11.
#
# How it's tested: `promtool test rules` replays outages with your scrape and evaluation intervals, and
# the tests post alerts to Alertmanager. Then both servers run a copy of your files with shorter
# durations, and the page has to arrive.

# TODO step 1: make ManyErrors fire
# TODO step 2: get the page delivered

global:
  # Raised in March to save disk space.
  scrape_interval: 2m
  evaluation_interval: 30s
  external_labels:
    environment: production

rule_files:
  - "*.rules.yml"

alerting:
  alertmanagers:
    - static_configs:
        - targets: [alertmanager:9094]

scrape_configs:
  - job_name: shop
    static_configs:
      - targets: [shop-1:8080, shop-2:8080, shop-3:8080]
