-- Tune slow queries with EXPLAIN and indexes
--
-- Each of these six queries scans all the orders in `orders.sql`. Add indexes, and rewrite the
-- queries that an index alone can't fix. Keep the queries in the same order. A name such as `:day`
-- is a parameter that the application binds.
--
-- 1. Each query returns the same rows as it does now, in the same order.
-- 2. Each query takes at most 600 SQLite virtual machine steps, and its plan has no TEMP B-TREE.
-- 3. Query 1 uses a covering index, and query 5 uses a partial index.
-- 4. There are at most four indexes, and none is UNIQUE. Don't create or change anything else.
--
-- To see a query's rows or its plan on every save, end this file with the line `-- name: scratch`
-- and write the query below it, with values in place of its parameters:
--
-- ```sql
-- EXPLAIN QUERY PLAN SELECT id FROM orders WHERE customer = 7;
-- ```
--
-- The plan says SCAN now, and it will say SEARCH once there is a suitable index. A test that fails
-- shows the number of steps.
--
-- How it's tested: SQLite creates your indexes, runs ANALYZE, and runs each query with several
-- parameter values.

-- TODO step 1: create the indexes here

-- TODO step 2: rewrite the queries that still read too many rows

-- 1. A customer's total spending since a given day. :day looks like '2025-03-01'.
SELECT sum(cents) FROM orders WHERE created >= :day AND customer = :customer;

-- 2. A customer's five newest orders.
SELECT id FROM orders WHERE customer = :customer ORDER BY created DESC, id DESC LIMIT 5;

-- 3. The number of orders on a given day. date(:day, '+1 day') is the next day.
SELECT count(*) FROM orders WHERE date(created) = :day;

-- 4. The next page, after :seen rows. You may also use :last_created and :last_id, which come from
--    the last row seen. That row always exists.
SELECT id FROM orders ORDER BY created, id LIMIT 10 OFFSET :seen;

-- 5. The few orders that failed.
SELECT id, cents FROM orders WHERE status = 'failed' ORDER BY id;

-- 6. The number of coupons that start with :prefix, which is two or more uppercase letters or
--    digits. The || operator concatenates strings.
SELECT count(*) FROM orders WHERE coupon LIKE :prefix || '%';
