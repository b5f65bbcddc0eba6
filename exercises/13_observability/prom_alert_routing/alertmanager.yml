# Lab: Route, group, inhibit and silence alerts with Alertmanager
#
# In the last outage, one engineer got 14 notifications, and the payments team got none. Write the
# Alertmanager configuration that fixes this, and a script for planned maintenance. Most alerts have
# a `job` label, and a `severity` of `page` or `ticket`. There are three receivers, each with a webhook:
#
#   shop-pager       http://pager:8080/shop
#   payments-pager   http://pager:8080/payments
#   tickets          http://tickets:8080/alerts
#
# 1. A page with job="payments" goes to `payments-pager`. Every other page goes to `shop-pager`, and
#    nothing else goes to a pager.
# 2. Every alert also goes to `tickets`, exactly once, whatever its severity is and even without one.
# 3. A receiver gets one notification for all of a job's alerts. Different jobs never share one.
# 4. For the pagers, a new group waits 30 seconds, is checked for changes every minute, and is
#    repeated every hour.
# 5. For `tickets`, these durations are 2 minutes, 10 minutes and 24 hours.
# 6. While a job has a page firing, its alerts with severity="ticket" are inhibited.
# 7. Nothing else is inhibited. In particular, two alerts without a `job` label are unrelated.
# 8. `maintenance.sh INSTANCE COMMAND [ARGUMENT...]` runs the command. Meanwhile, a silence mutes the
#    alerts with that `instance` label, and no others.
# 9. The silence lasts 30 minutes, in case the script is killed.
# 10. When the command ends, the script expires its own silence and exits with the command's status.
# 11. If the silence can't be created, the script fails without running the command.
#
# Example: two of the shop's instances fail, so InstanceDown (a ticket) fires for each, and ServiceDown
# (a page) fires for the job. `shop-pager` and `tickets` each get one notification, with only ServiceDown.
#
# How it's tested: `amtool` checks your routes, and the tests post alerts to the real Alertmanager.
# The script's `amtool` already knows its URL. To cause outages and see the notifications arrive, run
# `backlings serve prom_alert_routing`.

route:
  receiver: tickets
  # TODO step 1: add the other receivers, and route the alerts
  # TODO step 2: group the alerts, and set the durations

receivers:
  - name: tickets
    webhook_configs:
      - url: http://tickets:8080/alerts

# TODO step 3: inhibit a job's tickets while it has a page
