-- Tune SQL joins with indexes and query plans
--
-- The shop has grown to 40 customers, 200 products, 2,000 orders and 4,000 items, and its only
-- indexes are its primary keys. Four pages are too slow. Orders of any status count. The tables and
-- their sample rows are in shop.sql.
--
-- Write one SELECT and the CREATE INDEX statements that it needs below each `-- name:` line, in
-- place of the TODO comment. Each question has its own database, and its own limits on indexes and
-- on SQLite's virtual machine steps. An index can't be UNIQUE or partial. The result's columns are
-- in parentheses, and are matched by position. Rows may be in any order unless the question gives
-- one.
--
-- 1. product_buyers (id, name): each customer who has ordered product 3, once. One index, 1,500
--    steps.
-- 2. japanese_orders (order_id, name): the orders placed on or after 2024-03-01 by customers whose
--    country is 'JP', with the customer's name. Two indexes, 250 steps.
-- 3. largest_orders (order_id, name): the first five orders by highest total, then earliest
--    `ordered_at`, then lowest ID, in that order. The customer's name is NULL for a guest. One
--    index, 500 steps.
-- 4. last_orders (customer_id, order_id): every customer, with their most recent order by
--    `ordered_at`, or NULL if they have none. In a tie, take the highest ID. One index, 3,000
--    steps.
--
-- Example: for the sample rows, product_buyers returns (1, 'Ann'), (3, 'Cem'). Each question's
-- result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. It then counts the steps on the large
-- shop, without running ANALYZE, and shows the plan if there are too many. To see a plan on every
-- save, put your indexes and EXPLAIN QUERY PLAN with your query below `-- name: scratch`.

-- name: product_buyers
-- Sample result (id, name): (1, 'Ann'), (3, 'Cem')
-- TODO step 1: the customers who ordered product 3

-- name: japanese_orders
-- Sample result (order_id, name): no rows. If Cem lived in Japan, it would be (15, 'Cem')
-- TODO step 2: the orders from Japan since March 2024

-- name: largest_orders
-- Sample result (order_id, name): (11, 'Ann'), (15, 'Cem'), (10, 'Ann'), (13, 'Bob'), (12, 'Bob')
-- TODO step 3: the five largest orders and who placed them

-- name: last_orders
-- Sample result (customer_id, order_id): (1, 11), (2, 13), (3, 15), (4, NULL)
-- TODO step 4: every customer's most recent order

-- name: scratch
-- SELECT * FROM order_items;
