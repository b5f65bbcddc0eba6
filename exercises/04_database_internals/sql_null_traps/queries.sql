-- SQL pitfalls: NULLs, ties and empty groups
--
-- An online store's nightly report runs three queries on two tables. The obvious versions all
-- turned out to be wrong in production: a list came back empty one morning, a customer who had
-- never ordered showed one order, and another customer appeared twice. None of them raised an
-- error. Read schema.sql first, because almost every column is nullable.
--
-- Write one SELECT in SQLite's dialect below each `-- name:` line, and delete its TODO line. Keep
-- the `-- name:` lines, because the tests use them to find your queries.
--
-- Requirements:
-- 1. idle_customers (customer_id): the customers who have no orders of any status.
-- 2. order_counts (customer_id, paid_orders): every customer exactly once, with the number of their
--    orders whose status is 'paid'. A customer with no paid orders gets 0, not NULL.
-- 3. latest_order (customer_id, order_id): exactly one row for each customer who has an order,
--    giving the order with the latest created_at. Break ties by the highest id.
-- 4. An order with a NULL created_at counts as older than any order that has a date.
-- 5. An order with a NULL customer_id is a guest order. It belongs to no customer and doesn't
--    affect any result. Every other customer_id exists in customers.
-- Columns are matched by position, so name them as you like. Rows may be in any order.
--
-- Example: there are customers 1 and 2, and orders 10 (customer 1, 'open', noon), 11 (customer 1,
-- 'paid', noon) and 12 (a guest, 'paid', 1 p.m.):
--    idle_customers   (2)
--    order_counts     (1, 1), (2, 0)
--    latest_order     (1, 11)
--
-- How it's tested: the tests use a real in-memory SQLite database. They start with small databases
-- that each contain one pitfall, then run each query on 64 random ones full of NULLs, equal
-- timestamps and idle customers. Rows are compared as multisets with a reference query's, and a
-- failure prints the smallest database that reproduces it. A query that never ends is stopped.
-- To see the rows that any query returns for the example, write it below the line
-- `-- name: scratch` at the end of this file, and save.

-- name: idle_customers
-- TODO step 1: list the customers who have no orders
SELECT NULL AS customer_id;

-- name: order_counts
-- TODO step 2: count each customer's paid orders, including zero counts
SELECT NULL AS customer_id, NULL AS paid_orders;

-- name: latest_order
-- TODO step 3: find exactly one latest order per customer
SELECT NULL AS customer_id, NULL AS order_id;

-- name: scratch
-- SELECT * FROM orders;
