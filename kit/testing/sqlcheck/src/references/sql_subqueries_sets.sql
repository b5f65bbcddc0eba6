-- name: above_average
SELECT p.id
FROM products AS p
WHERE p.price > (SELECT AVG(price) FROM products WHERE category_id = p.category_id);

-- name: mailing_list
SELECT LOWER(email) AS email FROM customers
UNION
SELECT LOWER(email) FROM subscribers;

-- name: window_shoppers
SELECT customer_id FROM visits
EXCEPT
SELECT customer_id FROM orders WHERE status = 'paid';

-- name: customer_totals
WITH sizes AS (SELECT order_id, SUM(quantity) AS units FROM order_items GROUP BY order_id)
SELECT o.customer_id, SUM(o.total) AS spent, COALESCE(SUM(s.units), 0) AS units
FROM orders AS o LEFT JOIN sizes AS s ON s.order_id = o.id
WHERE o.status = 'paid' AND o.customer_id IS NOT NULL
GROUP BY o.customer_id;

-- name: collectors
SELECT o.customer_id, p.category_id
FROM orders AS o
JOIN order_items AS i ON i.order_id = o.id
JOIN products AS p ON p.id = i.product_id
WHERE o.status = 'paid' AND o.customer_id IS NOT NULL
GROUP BY o.customer_id, p.category_id
HAVING COUNT(DISTINCT p.id) = (SELECT COUNT(*) FROM products WHERE category_id = p.category_id);
