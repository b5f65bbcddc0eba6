-- Migration 0042: record the bin in which the warehouse keeps each item.
-- The column is nullable and has no default, so PostgreSQL doesn't rewrite the table.

ALTER TABLE stock ADD COLUMN bin text;
