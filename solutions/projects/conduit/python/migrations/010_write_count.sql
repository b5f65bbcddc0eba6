-- Each of a user's transactions increments this, so a standby's value shows which ones it has replayed.
ALTER TABLE users ADD COLUMN write_count bigint NOT NULL DEFAULT 0;
