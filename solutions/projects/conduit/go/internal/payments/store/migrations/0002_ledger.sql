CREATE SCHEMA ledger;

-- The primary key makes recording a transaction idempotent.
CREATE TABLE ledger.transactions (
    type        TEXT NOT NULL,
    reference   TEXT NOT NULL,
    recorded_at TIMESTAMPTZ NOT NULL DEFAULT now(),
    PRIMARY KEY (type, reference)
);

CREATE TABLE ledger.entries (
    id        BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    type      TEXT NOT NULL,
    reference TEXT NOT NULL,
    account   TEXT NOT NULL,
    amount    BIGINT NOT NULL,
    UNIQUE (type, reference, account),
    FOREIGN KEY (type, reference) REFERENCES ledger.transactions
);
CREATE INDEX entries_by_account ON ledger.entries (account, id);

CREATE SCHEMA projections;

CREATE TABLE projections.balances (
    account TEXT PRIMARY KEY,
    balance BIGINT NOT NULL
);

-- Backfill the payments that have already succeeded. There was no fee at the time.
INSERT INTO ledger.transactions (type, reference)
SELECT 'payment', id FROM payments WHERE status = 'succeeded';

INSERT INTO ledger.entries (type, reference, account, amount)
SELECT type, reference, entry.account, entry.amount
FROM ledger.transactions JOIN payments ON id = reference,
    LATERAL (VALUES ('system:provider', -amount), (payee, amount)) AS entry (account, amount);

INSERT INTO projections.balances SELECT account, sum(amount) FROM ledger.entries GROUP BY account;
