ALTER TABLE payments ADD COLUMN refund_id text;
