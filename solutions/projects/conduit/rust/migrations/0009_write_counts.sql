-- A standby has replayed all of a user's writes once it has the same count as the primary.
ALTER TABLE users ADD COLUMN write_count bigint NOT NULL DEFAULT 0;
