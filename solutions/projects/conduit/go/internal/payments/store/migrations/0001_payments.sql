-- This table is also a work queue. next_call_at is NULL if there is nothing to ask the provider.
CREATE TABLE payments (
    id           TEXT PRIMARY KEY,
    payer        TEXT NOT NULL,
    payee        TEXT NOT NULL,
    amount       BIGINT NOT NULL CHECK (amount > 0),
    method       TEXT NOT NULL,
    status       TEXT NOT NULL DEFAULT 'pending',
    charge_id    TEXT NOT NULL DEFAULT '',
    attempts     BIGINT NOT NULL DEFAULT 0,
    next_call_at TIMESTAMPTZ DEFAULT now()
);
CREATE INDEX payments_by_next_call ON payments (next_call_at) WHERE next_call_at IS NOT NULL;
