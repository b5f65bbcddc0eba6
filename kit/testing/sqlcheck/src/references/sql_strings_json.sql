-- name: email_domains
SELECT lower(substr(email, instr(email, '@') + 1)) AS domain, COUNT(*) AS customers
FROM customers
GROUP BY domain;

-- name: masked_emails
SELECT id, substr(email, 1, 1) || '***' || substr(email, instr(email, '@')) AS masked
FROM customers;

-- name: packing_lists
SELECT i.order_id, string_agg(p.name, ', ' ORDER BY p.name) AS names
FROM order_items AS i JOIN products AS p ON p.id = i.product_id
GROUP BY i.order_id;

-- name: product_colors
SELECT id, COALESCE(attributes ->> 'color', 'none') AS color FROM products;

-- name: tag_counts
SELECT t.value AS tag, COUNT(DISTINCT p.id) AS products
FROM products AS p, json_each(p.attributes, '$.tags') AS t
GROUP BY t.value;
