CREATE SCHEMA ledger;

CREATE TABLE ledger.transactions (
    type       text NOT NULL,
    reference  text NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    -- This key is what keeps a payment or a payout from being recorded twice.
    PRIMARY KEY (type, reference)
);

CREATE TABLE ledger.entries (
    id        bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    type      text NOT NULL,
    reference text NOT NULL,
    account   text NOT NULL,
    amount    bigint NOT NULL,
    FOREIGN KEY (type, reference) REFERENCES ledger.transactions,
    UNIQUE (type, reference, account)
);

CREATE INDEX entries_by_account ON ledger.entries (account, id);

CREATE SCHEMA projections;

CREATE TABLE projections.balances (
    account text PRIMARY KEY,
    balance bigint NOT NULL
);

-- Backfill the payments that succeeded before there was a ledger or a fee.
INSERT INTO ledger.transactions (type, reference)
SELECT 'payment', id FROM payments WHERE status = 'succeeded';

INSERT INTO ledger.entries (type, reference, account, amount)
SELECT 'payment', id, entry.*
FROM payments, LATERAL (VALUES ('system:provider', -amount), (payee, amount)) AS entry
WHERE status = 'succeeded';

INSERT INTO projections.balances SELECT account, sum(amount) FROM ledger.entries GROUP BY account;
