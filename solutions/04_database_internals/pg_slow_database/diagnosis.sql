-- Lab: Diagnosing a slow PostgreSQL database
--
-- Since last night's bulk update, the shop's database has been busy, and now the product pages hang
-- as well. Nobody has deployed any code. Run `backlings serve pg_slow_database` to investigate the
-- live database in psql. Write two diagnostic queries for the runbook, and then fix the slow plan.
--
-- 1. `top_queries` returns `query` and `calls` from the three rows of `pg_stat_statements` that
--    account for the most execution time in the current database, highest first.
-- 2. `root_blockers` returns the `pid` and `state` of each session that makes another session wait
--    for a lock, but isn't waiting for a lock itself. List each one once, in any order.
-- 3. `fix` has the statements that make the top query cheap. You can't change the query. With
--    'new' as its parameter, it may scan at most 200 table rows and access at most 100 buffers.
-- 4. `fix` creates at most one index. It keeps the data and the existing indexes and constraints,
--    and changes no settings.
--
-- Example: session 103 waits for 102, which waits for 101. Session 104 is idle in a transaction,
-- but nobody waits for it. `root_blockers` returns only session 101.
--
-- How it's tested: `root_blockers` runs while real sessions wait for table, row and advisory locks.
-- Timings vary, so `top_queries` reads a table with fixed numbers that stands in for the view. Use
-- its name without a schema. Once that query is right, the tests print the slow plan.

-- name: top_queries
SELECT query, calls FROM pg_stat_statements
WHERE dbid = (SELECT oid FROM pg_database WHERE datname = current_database())
ORDER BY total_exec_time DESC LIMIT 3;

-- name: root_blockers
SELECT pid, state FROM pg_stat_activity
WHERE pid IN (SELECT unnest(pg_blocking_pids(pid)) FROM pg_stat_activity)
  AND cardinality(pg_blocking_pids(pid)) = 0;

-- name: fix
-- The statistics still say that every order is new, so the planner reads both tables in full.
ANALYZE orders;
-- The primary key starts with product_id, so it's no good for finding an order's items.
CREATE INDEX CONCURRENTLY ON order_items (order_id);
