-- name: product_buyers
SELECT DISTINCT c.id, c.name
FROM order_items AS i
JOIN orders AS o ON o.id = i.order_id
JOIN customers AS c ON c.id = o.customer_id
WHERE i.product_id = 3;

-- name: japanese_orders
SELECT o.id AS order_id, c.name
FROM customers AS c JOIN orders AS o ON o.customer_id = c.id
WHERE c.country = 'JP' AND o.ordered_at >= '2024-03-01';

-- name: largest_orders
SELECT o.id AS order_id, c.name
FROM orders AS o LEFT JOIN customers AS c ON c.id = o.customer_id
ORDER BY o.total DESC, o.ordered_at, o.id
LIMIT 5;

-- name: last_orders
SELECT c.id AS customer_id, (
    SELECT id FROM orders WHERE customer_id = c.id ORDER BY ordered_at DESC, id DESC LIMIT 1
) AS order_id
FROM customers AS c;
