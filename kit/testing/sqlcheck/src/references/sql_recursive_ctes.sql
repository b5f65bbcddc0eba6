-- name: daily_orders
WITH RECURSIVE days (day) AS (
    SELECT '2024-02-26'
    UNION ALL
    SELECT date(day, '+1 day') FROM days WHERE day < '2024-03-03'
)
SELECT d.day, COUNT(o.id) AS orders
FROM days AS d LEFT JOIN orders AS o ON date(o.ordered_at) = d.day AND o.status = 'paid'
GROUP BY d.day
ORDER BY d.day;

-- name: breadcrumbs
WITH RECURSIVE paths (id, path) AS (
    SELECT id, name FROM categories WHERE parent_id IS NULL
    UNION ALL
    SELECT c.id, p.path || ' > ' || c.name FROM paths AS p JOIN categories AS c ON c.parent_id = p.id
)
SELECT id, path FROM paths;

-- name: team_sizes
WITH RECURSIVE teams (head, member) AS (
    SELECT id, id FROM employees
    UNION ALL
    SELECT t.head, e.id FROM teams AS t JOIN employees AS e ON e.manager_id = t.member
)
SELECT head AS id, COUNT(*) - 1 AS reports FROM teams GROUP BY head;

-- name: reachable_products
WITH RECURSIVE reached (id) AS (
    SELECT 1
    UNION
    SELECT s.suggested_id FROM reached AS r JOIN suggestions AS s ON s.product_id = r.id
)
SELECT id FROM reached WHERE id <> 1;
