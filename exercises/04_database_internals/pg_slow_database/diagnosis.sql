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
-- TODO step 1: find the queries that cause the most load

-- name: root_blockers
-- TODO step 2: find the sessions at the head of each lock queue

-- name: fix
-- TODO step 3: read the top query's plan, and fix what makes it slow
