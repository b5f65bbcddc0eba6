-- The events that the broker hasn't confirmed yet. See internal/events.
CREATE TABLE event_outbox (
    id           BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    routing_key  TEXT NOT NULL,
    body         JSONB NOT NULL,
    available_at TIMESTAMPTZ NOT NULL DEFAULT now()
);
CREATE INDEX event_outbox_by_available_at ON event_outbox (available_at);
