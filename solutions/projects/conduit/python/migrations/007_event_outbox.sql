-- The events that the broker hasn't confirmed yet.
CREATE TABLE event_outbox (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    routing_key text NOT NULL,
    body        jsonb NOT NULL,
    due_at      timestamptz NOT NULL DEFAULT now()
);

CREATE INDEX event_outbox_by_due_at ON event_outbox (due_at);
