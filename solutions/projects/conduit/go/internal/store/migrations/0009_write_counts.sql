-- This isn't a column of users, so that counting a write doesn't have to lock the user's row.
CREATE TABLE write_counts (
    user_id TEXT PRIMARY KEY REFERENCES users (id) ON DELETE CASCADE,
    writes  BIGINT NOT NULL
);
