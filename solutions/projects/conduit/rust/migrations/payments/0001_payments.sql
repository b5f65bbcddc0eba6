CREATE TABLE payments (
    -- The caller chooses the ID, so the primary key is also the idempotency key.
    id             text PRIMARY KEY,
    payer          text NOT NULL,
    payee          text NOT NULL,
    amount         bigint NOT NULL CHECK (amount > 0),
    payment_method text NOT NULL,
    status         text NOT NULL DEFAULT 'pending',
    -- The provider's ID. NULL doesn't mean that there is no charge, because responses get lost.
    charge_id      text,
    -- When to call the provider next. It is NULL once there is nothing left to ask.
    due_at         timestamptz DEFAULT now(),
    created_at     timestamptz NOT NULL DEFAULT now()
);

CREATE INDEX payments_by_due_at ON payments (due_at) WHERE due_at IS NOT NULL;
