-- A tip is a record of money, so it outlives its article. The article's ID is never reused.
CREATE TABLE tips (
    id              text PRIMARY KEY,
    reader_id       text NOT NULL,
    article_id      bigint REFERENCES articles (id) ON DELETE SET NULL,
    amount          bigint NOT NULL CHECK (amount > 0),
    status          text NOT NULL DEFAULT 'pending',
    idempotency_key text NOT NULL,
    fingerprint     bytea NOT NULL,
    created_at      timestamptz NOT NULL DEFAULT now(),
    UNIQUE (reader_id, idempotency_key)
);

CREATE INDEX tips_by_article ON tips (article_id);

-- The events that the broker hasn't confirmed yet.
CREATE TABLE event_outbox (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    routing_key text NOT NULL,
    body        text NOT NULL,
    due_at      timestamptz NOT NULL DEFAULT now()
);

CREATE INDEX event_outbox_by_due_at ON event_outbox (due_at);
