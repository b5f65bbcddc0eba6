-- The provider's ID, like charge_id.
ALTER TABLE payments ADD COLUMN refund_id text;
