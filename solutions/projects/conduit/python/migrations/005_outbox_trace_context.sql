-- The IDs of the request that posted the comment. An older version's rows have none.
ALTER TABLE outbox ADD COLUMN trace_headers jsonb NOT NULL DEFAULT '{}';
