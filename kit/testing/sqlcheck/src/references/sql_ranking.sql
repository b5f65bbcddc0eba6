-- name: salary_ranks
SELECT id, RANK() OVER w AS place, DENSE_RANK() OVER w AS level
FROM employees
WINDOW w AS (PARTITION BY department ORDER BY salary DESC);

-- name: third_highest_salary
WITH ranked AS (SELECT salary, DENSE_RANK() OVER (ORDER BY salary DESC) AS level FROM employees)
SELECT MAX(salary) AS salary FROM ranked WHERE level = 3;

-- name: recent_orders
WITH numbered AS (
    SELECT customer_id, id,
        ROW_NUMBER() OVER (PARTITION BY customer_id ORDER BY ordered_at DESC, id DESC) AS n
    FROM orders
    WHERE status = 'paid' AND customer_id IS NOT NULL
)
SELECT customer_id, id AS order_id FROM numbered WHERE n <= 2;

-- name: best_sellers
WITH ranked AS (
    SELECT p.category_id, p.id, SUM(i.quantity) AS units,
        RANK() OVER (PARTITION BY p.category_id ORDER BY SUM(i.quantity) DESC) AS place
    FROM products AS p
    JOIN order_items AS i ON i.product_id = p.id
    JOIN orders AS o ON o.id = i.order_id
    WHERE o.status = 'paid' AND p.category_id IS NOT NULL
    GROUP BY p.id
)
SELECT category_id, id AS product_id, units FROM ranked WHERE place = 1;

-- name: median_salaries
WITH numbered AS (
    SELECT department, salary,
        ROW_NUMBER() OVER (PARTITION BY department ORDER BY salary) AS n,
        COUNT(*) OVER (PARTITION BY department) AS size
    FROM employees
)
SELECT department, AVG(salary) AS median
FROM numbered
WHERE n IN ((size + 1) / 2, (size + 2) / 2)
GROUP BY department;
