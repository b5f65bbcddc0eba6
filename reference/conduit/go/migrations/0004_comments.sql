-- AUTOINCREMENT never reuses an ID, so a repeated DELETE can't remove a newer comment.
CREATE TABLE comments (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    article_id INTEGER NOT NULL REFERENCES articles (id) ON DELETE CASCADE,
    author_id  TEXT NOT NULL REFERENCES users (id),
    body       TEXT NOT NULL,
    created_at TEXT NOT NULL,
    updated_at TEXT NOT NULL
) STRICT;

-- SQLite doesn't index foreign keys automatically.
CREATE INDEX comments_by_article ON comments (article_id);
