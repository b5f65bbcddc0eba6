-- name: february_orders
SELECT id FROM orders WHERE ordered_at >= '2024-02-01' AND ordered_at < '2024-03-01';

-- name: monthly_revenue
SELECT strftime('%Y-%m', ordered_at) AS month, SUM(total) AS revenue
FROM orders
WHERE status = 'paid'
GROUP BY month
ORDER BY month;

-- name: late_shipments
SELECT id, (unixepoch(shipped_at) - unixepoch(ordered_at)) / 3600 AS hours
FROM orders
WHERE shipped_at > datetime(ordered_at, '+48 hours');

-- name: next_day_retention
WITH firsts AS (SELECT customer_id, date(MIN(visited_at)) AS day FROM visits GROUP BY customer_id)
SELECT f.day, COUNT(*) AS visitors, COUNT(*) FILTER (WHERE EXISTS (
    SELECT 1 FROM visits AS v
    WHERE v.customer_id = f.customer_id AND date(v.visited_at) = date(f.day, '+1 day')
)) AS returned
FROM firsts AS f
GROUP BY f.day;
