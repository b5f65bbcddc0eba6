-- Lab: A zero-downtime schema migration in PostgreSQL
--
-- A one-line `ALTER TABLE` took checkout down for nine minutes. It was waiting for a long report to
-- finish, and every write queued up behind it. Write a migration that adds a required, indexed
-- `cents` column to `orders (id, total)` while the application keeps running. After step 1, the
-- application sets `cents` in every row that it writes.
--
-- 1. `add_column` adds `cents bigint`, which is nullable and has no default.
-- 2. `backfill` is one statement, which the tests call repeatedly. It sets `cents` to `total * 100`
--    in at most 100 rows with IDs above $1. It returns one value, the $1 for the next call, or NULL
--    when it's done. $1 starts at 0. IDs are positive and can have huge gaps.
-- 3. The backfill leaves no NULLs, and never overwrites a value from the application. If a row is
--    locked, it waits for that row.
-- 4. `set_not_null` makes the column `NOT NULL` and leaves no `CHECK` constraint behind.
-- 5. `create_index` builds the index `orders_cents` on `cents`, even if an interrupted build left
--    an invalid index with that name. It never blocks writers, and runs without a `lock_timeout`.
-- 6. Never scan the table while you hold a lock that blocks writers.
-- 7. Request an `ACCESS EXCLUSIVE` lock only with a `lock_timeout` of at most 100 ms.
-- 8. Every step ends its transactions, and leaves the session's `lock_timeout` as it was. In steps
--    1 and 3, the session may already have set a long timeout, which `RESET` would discard.
--
-- As in psql, a statement commits by itself unless it's between `BEGIN` and `COMMIT`. These are the
-- table locks involved:
--
--     statement                                 lock                     blocks
--     ADD COLUMN, SET NOT NULL, DROP INDEX      ACCESS EXCLUSIVE         everything
--     ADD CONSTRAINT … CHECK, DROP CONSTRAINT   ACCESS EXCLUSIVE         everything
--     CREATE INDEX                              SHARE                    writes
--     VALIDATE CONSTRAINT, … CONCURRENTLY       SHARE UPDATE EXCLUSIVE   other DDL
--
-- Example: a report is reading `orders`. `add_column` fails with a lock timeout, which lets the
-- queued writes through. The report ends, the tests run the step again, and it succeeds.
--
-- How it's tested: other sessions keep transactions open while your migration runs, and an event
-- trigger checks your locks and table scans. To experiment in psql, run
-- `backlings serve pg_online_migration`.

-- name: add_column
BEGIN;
SET LOCAL lock_timeout = '50ms';
ALTER TABLE orders ADD COLUMN cents bigint;
COMMIT;

-- name: backfill
WITH batch AS (
    SELECT id FROM orders WHERE id > $1 ORDER BY id LIMIT 100
), filled AS (
    UPDATE orders SET cents = total * 100 WHERE id IN (SELECT id FROM batch) AND cents IS NULL
)
SELECT max(id) FROM batch;

-- name: set_not_null
BEGIN;
SET LOCAL lock_timeout = '50ms';
-- An earlier run may have stopped after it added the constraint.
ALTER TABLE orders DROP CONSTRAINT IF EXISTS cents_present;
ALTER TABLE orders ADD CONSTRAINT cents_present CHECK (cents IS NOT NULL) NOT VALID;
COMMIT;

ALTER TABLE orders VALIDATE CONSTRAINT cents_present;

BEGIN;
SET LOCAL lock_timeout = '50ms';
ALTER TABLE orders ALTER COLUMN cents SET NOT NULL;
ALTER TABLE orders DROP CONSTRAINT cents_present;
COMMIT;

-- name: create_index
DROP INDEX CONCURRENTLY IF EXISTS orders_cents;
CREATE INDEX CONCURRENTLY orders_cents ON orders (cents);
