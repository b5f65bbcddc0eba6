-- Migration 0042: record the bin in which the warehouse keeps each item.
-- The column is nullable and has no default, so PostgreSQL doesn't rewrite the table.

-- Queries queue behind this statement while it waits for its lock, so give up quickly.
-- The runner tries again later.
SET LOCAL lock_timeout = '200ms';
ALTER TABLE stock ADD COLUMN bin text;
