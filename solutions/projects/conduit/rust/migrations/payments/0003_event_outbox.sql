-- The events that the broker hasn't confirmed yet. Conduit has the same table in its own database.
CREATE TABLE event_outbox (
    id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    routing_key text NOT NULL,
    body        text NOT NULL,
    due_at      timestamptz NOT NULL DEFAULT now()
);

CREATE INDEX event_outbox_by_due_at ON event_outbox (due_at);
