groups:
  - name: shop
    rules:
      - alert: InstanceDown
        expr: up{job="shop"} == 0
        for: 2m
        labels:
          severity: ticket
        annotations:
          summary: "{{ $labels.instance }} can't be scraped."

      # TODO step 3: write ShopDown
