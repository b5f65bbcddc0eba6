-- name: idle_customers
SELECT c.id AS customer_id
FROM customers AS c
WHERE NOT EXISTS (SELECT 1 FROM orders AS o WHERE o.customer_id = c.id);

-- name: order_counts
SELECT c.id AS customer_id, COUNT(o.id) AS paid_orders
FROM customers AS c
LEFT JOIN orders AS o ON o.customer_id = c.id AND o.status = 'paid'
GROUP BY c.id;

-- name: latest_order
SELECT customer_id, order_id
FROM (
    SELECT
        customer_id,
        id AS order_id,
        ROW_NUMBER() OVER (
            PARTITION BY customer_id
            ORDER BY created_at DESC NULLS LAST, id DESC
        ) AS newness
    FROM orders
    WHERE customer_id IS NOT NULL
) AS numbered
WHERE newness = 1;
