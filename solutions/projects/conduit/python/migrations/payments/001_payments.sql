CREATE TABLE payments (
    id             text PRIMARY KEY,
    payer          text NOT NULL,
    payee          text NOT NULL,
    amount         bigint NOT NULL CHECK (amount > 0),
    payment_method text NOT NULL,
    status         text NOT NULL DEFAULT 'pending',
    charge_id      text,
    -- When to call the provider next. It is NULL once the payment has settled.
    due_at         timestamptz DEFAULT now()
);

CREATE INDEX payments_by_due_at ON payments (due_at) WHERE due_at IS NOT NULL;
