-- A payment is reversed at most once, whether by a refund or by a chargeback.
CREATE UNIQUE INDEX one_reversal_per_payment ON ledger.transactions (reference)
WHERE type IN ('refund', 'chargeback');
