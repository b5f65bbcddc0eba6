CREATE SCHEMA ledger;
CREATE SCHEMA projections;

-- Rows are only ever inserted. Those with the same type and reference form one transaction, and
-- their amounts sum to zero.
CREATE TABLE ledger.entries (
    id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    type       text NOT NULL,
    reference  text NOT NULL,
    account    text NOT NULL,
    amount     bigint NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    -- Even a bug can't record a transaction twice.
    UNIQUE (type, reference, account)
);

CREATE INDEX entries_by_account ON ledger.entries (account, id);

CREATE TABLE projections.balances (
    account text PRIMARY KEY,
    balance bigint NOT NULL
);

-- A row stays here until a rebuild has committed, so a crash can't leave that rebuild undone.
CREATE TABLE rebuild_requests (
    requested_at timestamptz NOT NULL DEFAULT now()
);

-- Backfill the payments that have already succeeded, at the default fee of 5%.
INSERT INTO ledger.entries (type, reference, account, amount)
SELECT 'payment', id, entry.account, entry.amount
FROM payments,
    LATERAL (SELECT (amount * 500 + 5000) / 10000 AS fee) AS fees,
    LATERAL (VALUES ('system:provider', -amount), (payee, amount - fee), ('system:fees', fee))
        AS entry (account, amount)
WHERE status = 'succeeded'
ORDER BY created_at;

INSERT INTO projections.balances SELECT account, sum(amount) FROM ledger.entries GROUP BY account;
