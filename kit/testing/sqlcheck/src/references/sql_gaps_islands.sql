-- name: missing_order_ids
WITH pairs AS (SELECT id, LEAD(id) OVER (ORDER BY id) AS next_id FROM orders)
SELECT id + 1 AS first_id, next_id - 1 AS last_id FROM pairs WHERE next_id > id + 1 ORDER BY id;

-- name: longest_streaks
WITH days AS (SELECT DISTINCT customer_id, date(visited_at) AS day FROM visits),
islands AS (
    SELECT *, julianday(day) - ROW_NUMBER() OVER (PARTITION BY customer_id ORDER BY day) AS island
    FROM days
),
streaks AS (
    SELECT customer_id, MIN(day) AS first_day, COUNT(*) AS days,
        ROW_NUMBER() OVER (PARTITION BY customer_id ORDER BY COUNT(*) DESC, MIN(day)) AS n
    FROM islands GROUP BY customer_id, island
)
SELECT customer_id, first_day, days FROM streaks WHERE n = 1;

-- name: sessions
WITH flagged AS (
    SELECT *, CASE
        WHEN visited_at <= datetime(LAG(visited_at) OVER w, '+30 minutes') THEN 0 ELSE 1
    END AS is_start
    FROM visits WINDOW w AS (PARTITION BY customer_id ORDER BY visited_at, id)
),
islands AS (
    SELECT *, SUM(is_start) OVER (PARTITION BY customer_id ORDER BY visited_at, id) AS island
    FROM flagged
)
SELECT customer_id, MIN(visited_at) AS started_at, COUNT(*) AS visits
FROM islands GROUP BY customer_id, island;

-- name: sale_periods
WITH earlier AS (
    SELECT *, MAX(last_day) OVER (
        PARTITION BY product_id ORDER BY first_day, id
        ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING
    ) AS covered_until
    FROM promotions
),
islands AS (
    SELECT *, SUM(CASE WHEN first_day <= date(covered_until, '+1 day') THEN 0 ELSE 1 END)
        OVER (PARTITION BY product_id ORDER BY first_day, id) AS island
    FROM earlier
)
SELECT product_id, MIN(first_day) AS first_day, MAX(last_day) AS last_day
FROM islands GROUP BY product_id, island;
