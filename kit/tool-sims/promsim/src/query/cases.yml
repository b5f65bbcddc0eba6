# Queries and their results in Prometheus, for `promtool test rules`. The simulator's tests read the
# same file. No range starts exactly on a sample, because Prometheus 2 includes such a sample and
# Prometheus 3 doesn't. Results are rounded because promtool compares them exactly.
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'req{pod="a",status="200"}', values: 1000+60x5 1400+130x14}
      - {series: 'req{pod="b",status="200"}', values: 5000+90x15 700 790 900 1000 1130}
      - {series: 'req{pod="a",status="500"}', values: 300x11 303 310 340 400 470 480 481 481 490}
      - {series: 'mem{pod="a"}', values: 100 104 103 110 118 117 125 131 130 142 150 149 160 171 170 182 190 201 199 215 230}
      - {series: 'mem{pod="b"}', values: 80x16 60 75 75 90}
      - {series: 'mem{pod="c"}', values: 40+1x17 stale}
      - {series: 'up{job="shop",pod="a"}', values: 1x20}
      - {series: 'up{job="shop",pod="b"}', values: 1x14 0 1x4}
      - {series: 'up{job="shop",pod="c"}', values: 1x17 0x2}
      - {series: 'limit', values: 512x20}
      - {series: 'lat_bucket{le="0.1"}', values: 1000+50x20}
      - {series: 'lat_bucket{le="0.5"}', values: 2000+90x20}
      - {series: 'lat_bucket{le="2.5"}', values: 3000+99x20}
      - {series: 'lat_bucket{le="+Inf"}', values: 4000+100x20}
    promql_expr_test:
      - expr: 'mem'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 215}
          - {labels: 'mem{pod="b"}', value: 75}
      - expr: 'up == 0'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'up{job="shop",pod="c"}', value: 0}
      - expr: 'mem{pod=~"a|c"} offset 5m'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 170}
          - {labels: 'mem{pod="c"}', value: 54}
      - expr: 'mem @ 300 offset -2m'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 131}
          - {labels: 'mem{pod="b"}', value: 80}
          - {labels: 'mem{pod="c"}', value: 47}
      - expr: 'mem @ 300'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 117}
          - {labels: 'mem{pod="b"}', value: 80}
          - {labels: 'mem{pod="c"}', value: 45}
      - expr: 'mem @ 600 offset 2m'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 130}
          - {labels: 'mem{pod="b"}', value: 80}
          - {labels: 'mem{pod="c"}', value: 48}
      - expr: 'mem @ end()'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 215}
          - {labels: 'mem{pod="b"}', value: 75}
      - expr: 'round(rate(req[5m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 2.1667}
          - {labels: '{pod="a",status="500"}', value: 0.3375}
          - {labels: '{pod="b",status="200"}', value: 4.1667}
      - expr: 'round(rate(req[10m] offset 3m), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 2.1667}
          - {labels: '{pod="a",status="500"}', value: 0.3148}
          - {labels: '{pod="b",status="200"}', value: 2.6296}
      - expr: 'round(rate(req[5m] @ 910), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 2.1667}
          - {labels: '{pod="a",status="500"}', value: 0.4167}
          - {labels: '{pod="b",status="200"}', value: 1.5}
      - expr: 'round(irate(req[5m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 2.1667}
          - {labels: '{pod="a",status="500"}', value: 0}
          - {labels: '{pod="b",status="200"}', value: 1.6667}
      - expr: 'round(increase(req[10m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 1300}
          - {labels: '{pod="a",status="500"}', value: 201.1111}
          - {labels: '{pod="b",status="200"}', value: 1611.1111}
      - expr: 'round(sum by (status) (rate(req[5m])), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{status="200"}', value: 6.3333}
          - {labels: '{status="500"}', value: 0.3375}
      - expr: 'round(sum without (status) (increase(req[5m])), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 751.25}
          - {labels: '{pod="b"}', value: 1250}
      - expr: 'round(sum(rate(req{status=~"5.."}[5m])) / sum(rate(req[5m])), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 0.0506}
      - expr: 'round(sum(rate(req[5m])) / sum(rate(req[5m] offset 10m)), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 1.8835}
      - expr: 'topk(1, mem)'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 215}
      - expr: 'round(topk(2, rate(req[5m])), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 2.1667}
          - {labels: '{pod="b",status="200"}', value: 4.1667}
      - expr: 'topk by (status) (1, req)'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'req{pod="a",status="200"}', value: 3090}
          - {labels: 'req{pod="a",status="500"}', value: 481}
      - expr: 'topk(0, mem)'
        eval_time: 19m40s
        exp_samples: []
      - expr: 'bottomk(2, req)'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'req{pod="a",status="500"}', value: 481}
          - {labels: 'req{pod="b",status="200"}', value: 1000}
      - expr: 'bottomk(9, mem) by (pod)'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 215}
          - {labels: 'mem{pod="b"}', value: 75}
      - expr: 'sort(mem)'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 215}
          - {labels: 'mem{pod="b"}', value: 75}
      - expr: 'sort_desc(sum by (pod) (req))'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 3571}
          - {labels: '{pod="b"}', value: 1000}
      - expr: 'quantile(0.9, req)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 2672}
      - expr: 'quantile by (status) (0.25, req)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{status="200"}', value: 1522.5}
          - {labels: '{status="500"}', value: 481}
      - expr: 'round(stddev(req), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 1127.6496}
      - expr: 'round(stdvar by (status) (req), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{status="200"}', value: 1092025}
          - {labels: '{status="500"}', value: 0}
      - expr: 'count_values("value", up)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{value="0"}', value: 1}
          - {labels: '{value="1"}', value: 2}
      - expr: 'count_values by (job) ("state", up / 2)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{job="shop",state="0"}', value: 1}
          - {labels: '{job="shop",state="0.5"}', value: 2}
      - expr: 'round(count(up == 1) / count(up), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 0.6667}
      - expr: 'group by (job) (up)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{job="shop"}', value: 1}
      - expr: 'avg(mem) - min(mem) + max(mem)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 285}
      - expr: 'round(deriv(mem[10m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 0.1221}
          - {labels: '{pod="b"}', value: -0.0182}
          - {labels: '{pod="c"}', value: 0.0167}
      - expr: 'round(deriv(limit[10m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 0}
      - expr: 'round(predict_linear(mem[10m], 3600), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 656.1939}
          - {labels: '{pod="b"}', value: 5.9091}
          - {labels: '{pod="c"}', value: 119.6667}
      - expr: 'round(predict_linear(mem[10m] offset 5m, 600), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 267.8222}
          - {labels: '{pod="b"}', value: 80}
          - {labels: '{pod="c"}', value: 69.6667}
      - expr: 'round(predict_linear(mem[10m], 3600) > scalar(limit), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 656.1939}
      - expr: 'round(delta(mem[5m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 41.25}
          - {labels: '{pod="b"}', value: -6.25}
          - {labels: '{pod="c"}', value: 2.8333}
      - expr: 'round(idelta(mem[5m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 16}
          - {labels: '{pod="b"}', value: 0}
          - {labels: '{pod="c"}', value: 1}
      - expr: 'changes(up[10m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{job="shop",pod="a"}', value: 0}
          - {labels: '{job="shop",pod="b"}', value: 2}
          - {labels: '{job="shop",pod="c"}', value: 1}
      - expr: 'resets(req[10m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 0}
          - {labels: '{pod="a",status="500"}', value: 0}
          - {labels: '{pod="b",status="200"}', value: 1}
      - expr: 'round(avg_over_time(up[10m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{job="shop",pod="a"}', value: 1}
          - {labels: '{job="shop",pod="b"}', value: 0.9}
          - {labels: '{job="shop",pod="c"}', value: 0.8}
      - expr: 'min_over_time(mem[5m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 182}
          - {labels: '{pod="b"}', value: 60}
          - {labels: '{pod="c"}', value: 55}
      - expr: 'max_over_time(mem[5m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 215}
          - {labels: '{pod="b"}', value: 80}
          - {labels: '{pod="c"}', value: 57}
      - expr: 'sum_over_time(mem[5m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 987}
          - {labels: '{pod="b"}', value: 370}
          - {labels: '{pod="c"}', value: 168}
      - expr: 'count_over_time(mem[5m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 5}
          - {labels: '{pod="b"}', value: 5}
          - {labels: '{pod="c"}', value: 3}
      - expr: 'last_over_time(mem[5m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 215}
          - {labels: 'mem{pod="b"}', value: 75}
          - {labels: 'mem{pod="c"}', value: 57}
      - expr: 'present_over_time(mem[2m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 1}
          - {labels: '{pod="b"}', value: 1}
      - expr: 'round(quantile_over_time(0.95, mem[10m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 208.7}
          - {labels: '{pod="b"}', value: 80}
          - {labels: '{pod="c"}', value: 56.65}
      - expr: 'round(stddev_over_time(mem[10m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 21.345}
          - {labels: '{pod="b"}', value: 6}
          - {labels: '{pod="c"}', value: 2.2913}
      - expr: 'round(stdvar_over_time(mem[10m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 455.61}
          - {labels: '{pod="b"}', value: 36}
          - {labels: '{pod="c"}', value: 5.25}
      - expr: 'round(max_over_time(rate(req[270s])[10m:1m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 2.1667}
          - {labels: '{pod="a",status="500"}', value: 0.7083}
          - {labels: '{pod="b",status="200"}', value: 4.1667}
      - expr: 'avg_over_time(sum(mem)[10m:])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 298.5}
      - expr: 'min_over_time(mem[5m:45s] offset 3m)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 160}
          - {labels: '{pod="b"}', value: 80}
          - {labels: '{pod="c"}', value: 52}
      - expr: 'sum_over_time(mem[5m:1m] @ 610)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 678}
          - {labels: '{pod="b"}', value: 400}
          - {labels: '{pod="c"}', value: 240}
      - expr: 'count_over_time((up == 0)[15m:30s])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{job="shop",pod="b"}', value: 2}
          - {labels: '{job="shop",pod="c"}', value: 4}
      - expr: 'round(rate(sum(req{pod="a"})[5m:1m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 2.5042}
      - expr: 'round(deriv(sum(mem)[10m:2m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 0.0183}
      - expr: 'round(max_over_time(deriv(rate(req[150s])[270s:1m])[10m:2m]), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a",status="200"}', value: 0.0032}
          - {labels: '{pod="a",status="500"}', value: 0.0046}
          - {labels: '{pod="b",status="200"}', value: 0.0169}
      - expr: 'absent(up{job="cart"})'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{job="cart"}', value: 1}
      - expr: 'absent(up)'
        eval_time: 19m40s
        exp_samples: []
      - expr: 'absent_over_time(mem{pod="c"}[2m])'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="c"}', value: 1}
      - expr: 'clamp(mem, 100, 200)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 200}
          - {labels: '{pod="b"}', value: 100}
      - expr: 'clamp_min(mem, 100) + clamp_max(mem, 100)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 315}
          - {labels: '{pod="b"}', value: 175}
      - expr: 'round(histogram_quantile(0.95, sum by (le) (rate(lat_bucket[5m]))), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 1.6111}
      - expr: 'round(histogram_quantile(0.999, rate(lat_bucket[5m])), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 2.5}
      - expr: 'histogram_quantile(0.5, sum(rate(lat_bucket[5m])))'
        eval_time: 19m40s
        exp_samples: []
      - expr: 'round(sqrt(mem) + ln(mem) + log2(mem) + log10(mem) + exp(mem / 100), 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 38.699}
          - {labels: '{pod="b"}', value: 23.1986}
      - expr: 'sgn(mem - 100) * abs(mem - 100)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 115}
          - {labels: '{pod="b"}', value: -25}
      - expr: 'ceil(mem / 7) + floor(mem / 7)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 61}
          - {labels: '{pod="b"}', value: 21}
      - expr: 'time() - timestamp(mem)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 40}
          - {labels: '{pod="b"}', value: 40}
      - expr: 'timestamp(sum(mem))'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 1180}
      - expr: 'minute() + hour(vector(90000)) + day_of_week(vector(1773151200))'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 22}
      - expr: 'round(mem / on () group_left limit, 0.0001)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 0.4199}
          - {labels: '{pod="b"}', value: 0.1465}
      - expr: 'mem > bool 100'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{pod="a"}', value: 1}
          - {labels: '{pod="b"}', value: 0}
      - expr: 'mem and on (pod) up == 1'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{pod="a"}', value: 215}
          - {labels: 'mem{pod="b"}', value: 75}
      - expr: 'up unless on (pod) mem'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'up{job="shop",pod="c"}', value: 0}
      - expr: 'sum(missing) or vector(0)'
        eval_time: 19m40s
        exp_samples:
          - {labels: '{}', value: 0}
      - expr: 'label_replace(mem, "host", "node-$1", "pod", "(.*)")'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'mem{host="node-a",pod="a"}', value: 215}
          - {labels: 'mem{host="node-b",pod="b"}', value: 75}
      - expr: 'label_join(up, "id", "/", "job", "pod")'
        eval_time: 19m40s
        exp_samples:
          - {labels: 'up{id="shop/a",job="shop",pod="a"}', value: 1}
          - {labels: 'up{id="shop/b",job="shop",pod="b"}', value: 1}
          - {labels: 'up{id="shop/c",job="shop",pod="c"}', value: 0}
