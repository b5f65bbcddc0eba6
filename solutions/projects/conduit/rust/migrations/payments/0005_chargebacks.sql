-- A payment is reversed at most once, whether by a refund or by a chargeback.
CREATE UNIQUE INDEX entries_reversed_once ON ledger.entries (reference, account)
    WHERE type IN ('refund', 'chargeback');
