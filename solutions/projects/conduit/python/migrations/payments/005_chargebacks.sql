-- A payment is reversed at most once, by either a refund or a chargeback.
CREATE UNIQUE INDEX reversals_by_payment ON ledger.transactions (reference)
WHERE type IN ('refund', 'chargeback');
