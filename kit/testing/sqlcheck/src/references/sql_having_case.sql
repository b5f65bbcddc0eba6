-- name: paid_summary
SELECT COUNT(*) AS orders, COUNT(DISTINCT customer_id) AS buyers, COALESCE(SUM(total), 0) AS revenue
FROM orders
WHERE status = 'paid';

-- name: loyal_customers
SELECT customer_id, SUM(total) AS spent
FROM orders
WHERE status = 'paid' AND customer_id IS NOT NULL
GROUP BY customer_id
HAVING COUNT(*) >= 2 AND SUM(total) > 5000;

-- name: price_bands
SELECT CASE WHEN price < 1000 THEN 'low' WHEN price < 5000 THEN 'mid' ELSE 'high' END AS band,
    COUNT(*) AS products
FROM products
GROUP BY band;

-- name: status_pivot
SELECT c.id AS customer_id,
    COUNT(CASE WHEN o.status = 'paid' THEN 1 END) AS paid,
    COUNT(CASE WHEN o.status = 'refunded' THEN 1 END) AS refunded
FROM customers AS c LEFT JOIN orders AS o ON o.customer_id = c.id
GROUP BY c.id;

-- name: refund_rates
SELECT c.country, 100.0 * COUNT(*) FILTER (WHERE o.status = 'refunded') / COUNT(*) AS percent
FROM customers AS c JOIN orders AS o ON o.customer_id = c.id
WHERE c.country IS NOT NULL
GROUP BY c.country
HAVING COUNT(*) >= 2;
