-- A tip is a financial record, so it outlives its article and has no foreign key to its payer.
-- requested_slug is only used to recognize a retry.
CREATE TABLE tips (
    id             TEXT PRIMARY KEY,
    payer_id       TEXT NOT NULL,
    key            BYTEA NOT NULL,
    requested_slug TEXT NOT NULL,
    amount         BIGINT NOT NULL,
    method         TEXT NOT NULL,
    article_id     BIGINT REFERENCES articles (id) ON DELETE SET NULL,
    status         TEXT NOT NULL DEFAULT 'pending',
    UNIQUE (payer_id, key)
);
CREATE INDEX tips_by_article ON tips (article_id);

-- The events that the broker hasn't confirmed yet. See internal/events.
CREATE TABLE event_outbox (
    id           BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    routing_key  TEXT NOT NULL,
    body         JSONB NOT NULL,
    available_at TIMESTAMPTZ NOT NULL DEFAULT now()
);
CREATE INDEX event_outbox_by_available_at ON event_outbox (available_at);
