-- The notifications that are still to be delivered. Deleting a comment drops its notification.
CREATE TABLE outbox (
    comment_id      bigint PRIMARY KEY REFERENCES comments (id) ON DELETE CASCADE,
    idempotency_key text NOT NULL DEFAULT gen_random_uuid(),
    attempts        bigint NOT NULL DEFAULT 0,
    -- When a worker may claim the row. Both a lease and a retry delay move this into the future.
    due_at          timestamptz NOT NULL DEFAULT now()
);

CREATE INDEX outbox_by_due_at ON outbox (due_at);
