-- The IDs of the request that posted the comment. They are NULL in rows that an older version wrote.
ALTER TABLE outbox
    ADD COLUMN request_id  text,
    ADD COLUMN traceparent text;
