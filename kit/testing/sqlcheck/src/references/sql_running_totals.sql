-- name: running_spend
SELECT id AS order_id, SUM(total) OVER (PARTITION BY customer_id ORDER BY ordered_at, id) AS spent
FROM orders
WHERE status = 'paid' AND customer_id IS NOT NULL;

-- name: days_between_orders
SELECT id AS order_id,
    julianday(date(ordered_at)) - julianday(date(LAG(ordered_at) OVER w)) AS days
FROM orders
WHERE status = 'paid' AND customer_id IS NOT NULL
WINDOW w AS (PARTITION BY customer_id ORDER BY ordered_at, id);

-- name: moving_average
WITH daily AS (
    SELECT date(ordered_at) AS day, SUM(total) AS revenue
    FROM orders WHERE status = 'paid' GROUP BY day
)
SELECT day, SUM(revenue) OVER (ORDER BY julianday(day) RANGE 2 PRECEDING) / 3.0 AS average
FROM daily
ORDER BY day;

-- name: monthly_growth
WITH monthly AS (
    SELECT date(ordered_at, 'start of month') AS start, SUM(total) AS revenue
    FROM orders WHERE status = 'paid' GROUP BY start
)
SELECT strftime('%Y-%m', start) AS month, revenue - CASE
    WHEN LAG(start) OVER w = date(start, '-1 month') THEN LAG(revenue) OVER w ELSE 0
END AS growth
FROM monthly
WINDOW w AS (ORDER BY start)
ORDER BY start;
