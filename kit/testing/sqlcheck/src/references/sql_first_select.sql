-- name: budget_products
SELECT name, price FROM products WHERE price BETWEEN 500 AND 2000;

-- name: known_countries
SELECT DISTINCT country FROM customers WHERE country IS NOT NULL ORDER BY country;

-- name: customs_check
SELECT id, COALESCE(country, 'unknown') AS country
FROM customers
WHERE country <> 'US' OR country IS NULL;

-- name: unshipped_orders
SELECT id FROM orders WHERE shipped_at IS NULL AND status IN ('open', 'paid');

-- name: second_page
SELECT id, name FROM products ORDER BY price DESC, id LIMIT 3 OFFSET 3;
