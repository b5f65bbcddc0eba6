-- name: managers
SELECT e.name AS employee, m.name AS manager
FROM employees AS e LEFT JOIN employees AS m ON m.id = e.manager_id;

-- name: above_manager
SELECT e.id, e.salary - m.salary AS difference
FROM employees AS e JOIN employees AS m ON m.id = e.manager_id
WHERE e.salary > m.salary;

-- name: bought_together
SELECT a.product_id AS first_id, b.product_id AS second_id, COUNT(*) AS orders
FROM order_items AS a
JOIN order_items AS b ON b.order_id = a.order_id AND a.product_id < b.product_id
GROUP BY a.product_id, b.product_id
HAVING COUNT(*) >= 2;

-- name: promotion_conflicts
SELECT a.id AS first_id, b.id AS second_id
FROM promotions AS a JOIN promotions AS b ON b.product_id = a.product_id AND a.id < b.id
WHERE a.first_day <= b.last_day AND b.first_day <= a.last_day;
