-- A dump of a database that the Go reference of 0.12.0 wrote. Don't regenerate it.
BEGIN TRANSACTION;
CREATE TABLE article_tags (
    article_id INTEGER NOT NULL REFERENCES articles (id) ON DELETE CASCADE,
    tag        TEXT NOT NULL,
    PRIMARY KEY (article_id, tag)
) STRICT;
INSERT INTO "article_tags" VALUES(1,'go');
CREATE TABLE articles (
    id          INTEGER PRIMARY KEY AUTOINCREMENT,
    author_id   TEXT NOT NULL REFERENCES users (id),
    slug        TEXT NOT NULL UNIQUE,
    title       TEXT NOT NULL,
    description TEXT NOT NULL,
    body        TEXT NOT NULL,
    created_at  TEXT NOT NULL,
    updated_at  TEXT NOT NULL
) STRICT;
INSERT INTO "articles" VALUES(1,'ZYAJQ6KGCDVXDS4THSSB5IRGVM','hello-ogus4r67u37d','Hello','d','b','2026-12-30T10:04:07.641Z','2026-12-30T10:04:07.641Z');
CREATE TABLE comments (
    id         INTEGER PRIMARY KEY AUTOINCREMENT,
    article_id INTEGER NOT NULL REFERENCES articles (id) ON DELETE CASCADE,
    author_id  TEXT NOT NULL REFERENCES users (id),
    body       TEXT NOT NULL,
    created_at TEXT NOT NULL,
    updated_at TEXT NOT NULL
) STRICT;
CREATE TABLE favorites (
    article_id INTEGER NOT NULL REFERENCES articles (id) ON DELETE CASCADE,
    user_id    TEXT NOT NULL REFERENCES users (id),
    PRIMARY KEY (article_id, user_id)
) STRICT;
CREATE TABLE follows (
    follower_id TEXT NOT NULL REFERENCES users (id),
    followed_id TEXT NOT NULL REFERENCES users (id),
    PRIMARY KEY (follower_id, followed_id)
) STRICT;
CREATE TABLE idempotency_keys (
    user_id     TEXT NOT NULL REFERENCES users (id),
    key         TEXT NOT NULL,
    fingerprint BLOB NOT NULL,
    article_id  INTEGER NOT NULL UNIQUE REFERENCES articles (id) ON DELETE CASCADE,
    PRIMARY KEY (user_id, key)
) STRICT;
CREATE TABLE users (
    id       TEXT PRIMARY KEY,
    username TEXT NOT NULL COLLATE NOCASE UNIQUE,
    email    TEXT NOT NULL COLLATE NOCASE UNIQUE,
    password_hash TEXT NOT NULL,
    bio      TEXT NOT NULL DEFAULT '',
    image    TEXT NOT NULL DEFAULT ''
) STRICT;
INSERT INTO "users" VALUES('ZYAJQ6KGCDVXDS4THSSB5IRGVM','ada','ada@example.com','pbkdf2-sha256$600000$27fa567b6fa60bef8c44b9305511cd44$fcd70b7d5d079ac9514dd28e4c04143dfd8e530d28803da8e8d0651f6eb9c109','','');
CREATE INDEX comments_by_article ON comments (article_id);
CREATE INDEX article_tags_by_tag ON article_tags (tag);
CREATE INDEX favorites_by_user ON favorites (user_id);
DELETE FROM "sqlite_sequence";
INSERT INTO "sqlite_sequence" VALUES('articles',1);
COMMIT;
PRAGMA user_version = 7;
