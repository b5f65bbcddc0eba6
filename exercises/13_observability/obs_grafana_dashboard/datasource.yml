# A Grafana dashboard as code
#
# The dashboard for the `shop` service was built by hand in the UI, so no one can review it. Define
# it in two files that Grafana loads at startup. Grafana calls this provisioning. Prometheus scrapes
# once a minute. The service has job="shop", and other jobs must not affect your panels. Every
# series also has an `instance` label:
#
#   http_requests_total                    with status ("2xx", "4xx" or "5xx")
#   http_request_duration_seconds_bucket   with le
#   http_latency_seconds                   with quantile ("0.5" or "0.99"), computed per instance
#   workers_busy, workers_max              gauges
#
# 1. Give the data source below a `uid`, and reference it in every panel. Set `timeInterval` in its
#    `jsonData` to the scrape interval. Grafana makes `$__rate_interval` at least four times that
#    long.
# 2. `dashboard.json` has panels with the following titles. Each panel has one query, which returns
#    one series.
#    - Traffic: requests per second
#    - Errors: the fraction of requests that return 5xx
#    - p50, p99: these quantiles of the request duration, one panel each
#    - Saturation: the fraction of all workers that are busy
#    - Budget: the fraction of the error budget that remains, where the budget allows 5xx for 0.1%
#      of the requests in the last 30 days
# 3. Each panel aggregates over the selected instances. `$instance` expands to `a` for one instance
#    and to `(a|b)` for several. Don't change the variable's definition.
# 4. The first four panels use `$__rate_interval`, which grows as you zoom out. A restart must not
#    cause a spike.
# 5. The `unit` matches the values: `reqps`, `s` or `ms`, and `percentunit` (0 to 1) or `percent` (0
#    to 100).
# 6. The grid is 24 columns wide. Each panel has a `type`, fits within the grid, and doesn't overlap
#    another panel.
# 7. The panels of rule 2 have a built-in type that shows a query's result, such as `timeseries`,
#    `stat`, `gauge` or `table`.
#
# Example: if 400 of 1,000,000 requests returned 5xx, Budget shows 0.6 with the unit `percentunit`.
#
# Before you start: can you compute the service's p99 from the p99 of each instance?
#
# To see your panels as you write them, run `backlings inspect obs_grafana_dashboard`. Add
# `--scenario c` to select only instance c, or `--query 'PROMQL'` to try a query. As in Grafana, a
# rate over `$__rate_interval` has no data until you have set `timeInterval`.
#
# How it's tested: the tests substitute the variables, and a Prometheus simulator evaluates your
# queries before and during an incident. Inside JSON, single quotes avoid the need for backslashes:
# {job='shop'}.

apiVersion: 1
datasources:
  - name: Prometheus
    type: prometheus
    access: proxy
    url: http://localhost:9090
    # TODO step 1: add the uid and the scrape interval
