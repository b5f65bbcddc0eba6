
-- name: product_buyers
CREATE INDEX items_by_product ON order_items (product_id);
SELECT DISTINCT c.id, c.name
FROM order_items AS i
JOIN orders AS o ON o.id = i.order_id
JOIN customers AS c ON c.id = o.customer_id
WHERE i.product_id = 3;

-- name: japanese_orders
CREATE INDEX customers_by_country ON customers (country);
CREATE INDEX orders_by_customer ON orders (customer_id, ordered_at);
SELECT o.id AS order_id, c.name
FROM customers AS c JOIN orders AS o ON o.customer_id = c.id
WHERE c.country = 'JP' AND o.ordered_at >= '2024-03-01';

-- name: largest_orders
CREATE INDEX orders_by_total ON orders (total DESC, ordered_at, id);
SELECT o.id AS order_id, c.name
FROM orders AS o LEFT JOIN customers AS c ON c.id = o.customer_id
ORDER BY o.total DESC, o.ordered_at, o.id
LIMIT 5;

-- name: last_orders
CREATE INDEX orders_by_recency ON orders (customer_id, ordered_at, id);
SELECT c.id AS customer_id, (
    SELECT id FROM orders WHERE customer_id = c.id ORDER BY ordered_at DESC, id DESC LIMIT 1
) AS order_id
FROM customers AS c;
