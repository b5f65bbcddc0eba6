-- The notifications that are still due. A lease and a retry delay both move available_at forward.
CREATE TABLE outbox (
    key          TEXT PRIMARY KEY,
    payload      JSONB NOT NULL,
    attempts     BIGINT NOT NULL DEFAULT 0,
    available_at TIMESTAMPTZ NOT NULL DEFAULT now()
);
CREATE INDEX outbox_by_available_at ON outbox (available_at);
