# Design an alerting strategy: multi-window burn rates
#
# The shop has two objectives over 30 days: 99.9% of its requests are not 5xx, and 99% take at most 0.5
# seconds. Write its alerts. Names, windows and limits are your choice. The shop has job="shop", and other
# jobs must not matter. All series also have the label `instance`:
#
#   up
#   http_requests_total                    with status ("2xx", "4xx" or "5xx")
#   http_request_duration_seconds_bucket   with le ("0.1", "0.5" or "+Inf")
#   http_request_duration_seconds_count
#
# 1. For each objective, when a steady burn begins after three good days, this fires by then:
#      burn rate 100: a page, 15 minutes      burn rate 8: a page, 5 hours
#      burn rate 20:  a page, 1 hour          burn rate 3: a ticket, 26 hours, and never a page
#    A burn rate of 0.8 causes no alert at all.
# 2. When all requests fail, a page fires within 5 minutes, even with 3 requests a minute. When they fail in
#    one minute of every ten, a page comes within 30 minutes.
# 3. 35 minutes after the repair of either kind of trouble, no page fires.
# 4. These cause no page: 30 seconds in which everything fails and is slow, a restart, a time without
#    requests, one instance that is down, and a nearly idle instance whose requests are all bad.
# 5. When all instances are down, or the shop has no series any more, a page fires within 10 minutes.
# 6. Each alert has the label `severity`, which is `page` or `ticket`, and an annotation `summary`.
#
# An example: 2% of errors are a burn rate of 20, and so are 20% of slow answers.
#
# Before you write: which window notices that an outage is over?
#
# How it is judged: a simulator of Prometheus runs your rules through these stories. It skips minutes in
# long ones, and your rules begin when the story does. So put recording rules before the alerts that use
# them, and take each window from the counters. With the real tool: `promtool check rules rules.yml`.

groups:
  - name: shop
    rules:
      # TODO step 1: write the rules, and delete this line

