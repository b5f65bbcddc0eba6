-- Lab: Indexing with EXPLAIN ANALYZE in PostgreSQL
--
-- The four queries below were fast at launch and now dominate the database's load. Write the
-- indexes that they need, and rewrite a query where an index alone can't help.
--
-- The table in `schema.sql` has 10,000 orders, placed over 500 days. One customer has placed 3,000
-- of them, and most customers have 10. Only the 100 newest orders are pending. IDs are not in time
-- order, and two orders can have the same `created_at`.
--
-- 1. Each query is one statement that returns the same IDs in the same order as its original,
--    whatever the table contains. Sessions use UTC.
-- 2. A query may scan at most 40 table rows, including those that a filter discards.
-- 3. A query may access at most 30 buffers (8 kB pages), whether or not they are cached.
-- 4. Every index slows down writes, so create at most four.
-- 5. The indexes that `oldest_pending` uses take up at most 32 kB.
--
-- Example: this plan returns 10 rows, but it scans 10,000 rows and accesses 104 buffers.
--
--     Seq Scan on orders (actual rows=10 loops=1)
--       Filter: (customer_id = 7)
--       Rows Removed by Filter: 9990
--       Buffers: shared hit=104
--
-- How it's tested: the tests create your indexes, run `ANALYZE`, and run each query under
-- `EXPLAIN (ANALYZE, BUFFERS)`. They print any plan that exceeds a budget. To experiment in psql,
-- run `backlings serve pg_explain_analyze`.

-- name: indexes
-- TODO step 1: read the plans in the test output, and create the indexes

-- name: latest_for_customer
-- A customer's ten latest orders. $1 is a bigint.
SELECT id FROM orders WHERE customer_id = $1 ORDER BY created_at DESC, id DESC LIMIT 10;

-- name: by_email
-- The orders with a given contact address, ignoring case. $1 is text.
SELECT id FROM orders WHERE lower(email) = lower($1) ORDER BY id;

-- name: placed_on_day
-- The orders placed on one day. $1 is that day's midnight, as a timestamptz.
SELECT id FROM orders WHERE date_trunc('day', created_at) = $1 ORDER BY id;

-- name: oldest_pending
-- The ten pending orders that have waited the longest.
SELECT id FROM orders WHERE status = 'pending' ORDER BY created_at, id LIMIT 10;
