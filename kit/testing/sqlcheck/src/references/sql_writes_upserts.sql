-- name: add_missing_stock
INSERT INTO stock (product_id, quantity)
SELECT id, 0 FROM products WHERE id NOT IN (SELECT product_id FROM stock);

-- name: discount_unsold
UPDATE products
SET price = max(price - 500, 0)
WHERE NOT EXISTS (
    SELECT 1 FROM order_items AS i JOIN orders AS o ON o.id = i.order_id
    WHERE i.product_id = products.id AND o.status = 'paid'
);

-- name: reserve_three
UPDATE stock
SET quantity = quantity - 3
WHERE product_id = 1 AND quantity >= 3
RETURNING quantity;

-- name: delete_duplicates
DELETE FROM subscribers
WHERE id NOT IN (SELECT MIN(id) FROM subscribers GROUP BY lower(email));

-- name: receive_deliveries
INSERT INTO stock (product_id, quantity)
SELECT product_id, SUM(quantity) FROM deliveries GROUP BY product_id
ON CONFLICT (product_id) DO UPDATE SET quantity = stock.quantity + excluded.quantity;
