-- A tip is a financial record, so it outlives its article and doesn't depend on its sender's row.
CREATE TABLE tips (
    id              text PRIMARY KEY DEFAULT gen_random_uuid(),
    sender_id       text NOT NULL,
    idempotency_key text NOT NULL,
    -- The slug in the original request, which a retry repeats even after a rename.
    requested_slug  text NOT NULL,
    amount          bigint NOT NULL CHECK (amount > 0),
    payment_method  text NOT NULL,
    article_id      bigint REFERENCES articles (id) ON DELETE SET NULL,
    status          text NOT NULL DEFAULT 'pending',
    UNIQUE (sender_id, idempotency_key)
);

CREATE INDEX tips_by_article ON tips (article_id);
