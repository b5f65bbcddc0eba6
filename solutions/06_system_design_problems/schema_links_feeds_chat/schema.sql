-- Schema design I: URL shortener, Twitter, Instagram, WhatsApp
--
-- The tables for these four services define nothing but their columns. They accept invalid data,
-- and every screen needs a full table scan. Add keys, constraints, indexes and triggers in this
-- file, and write the queries for the eight access patterns in `queries.sql`.
--
-- 1. Don't change the tables, their columns or the column order.
-- 2. The comment above each table states its invariants. SQLite must reject any row that violates
--    them and accept every other row. Foreign key enforcement is on.
-- 3. Each query may take at most 400 steps of SQLite's virtual machine, both for the first page and
--    for a page deep in the list. That's enough to read the result rows, but not enough to scan a
--    table or sort a long list.
-- 4. Use at most 4 CREATE INDEX statements. A primary key is already an index.
--
-- Example: after INSERT INTO follows VALUES (1, 2), the row (2, 1) is accepted. The rows (1, 2) and
-- (1, 1) are rejected.
--
-- The tests don't run until you remove the TODO lines from this file. Delete them early to see your
-- progress.
--
-- How it's tested: SQLite runs valid and invalid statements, then runs your queries against
-- thousands of rows and counts their steps. To experiment, end either file with the line
-- `-- name: scratch` and write statements below it. They run on every save, in a database that has
-- your tables and no rows, and their results appear with the verdict. Put EXPLAIN QUERY PLAN
-- before a query to see its plan.

-- Given.
CREATE TABLE users (id INTEGER PRIMARY KEY) STRICT;
CREATE TABLE conversations (id INTEGER PRIMARY KEY) STRICT;

-- Codes are unique and case-sensitive.
CREATE TABLE links (
    id      INTEGER PRIMARY KEY,
    code    TEXT NOT NULL UNIQUE,
    target  TEXT NOT NULL,
    expires INTEGER  -- NULL: never
) STRICT;
CREATE INDEX links_by_expiry ON links (expires);

-- The owner and the link must exist. Keys are unique per owner.
CREATE TABLE idempotency_keys (
    owner INTEGER NOT NULL REFERENCES users,
    key   TEXT NOT NULL,
    link  INTEGER NOT NULL REFERENCES links,
    PRIMARY KEY (owner, key)
) STRICT;

-- `who` follows `whom`. They must be two different, existing users. Each pair is unique.
CREATE TABLE follows (
    who  INTEGER NOT NULL REFERENCES users,
    whom INTEGER NOT NULL REFERENCES users CHECK (whom <> who),
    PRIMARY KEY (who, whom)
) STRICT;
CREATE INDEX followers ON follows (whom, who);

-- The author must exist. `like_count` starts at 0 and tracks every INSERT and DELETE on `likes`.
-- You can assume that no outside statement sets it to any other value.
CREATE TABLE posts (
    id         INTEGER PRIMARY KEY,  -- a newer post has a higher id
    author     INTEGER NOT NULL REFERENCES users,
    like_count INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE INDEX posts_by_author ON posts (author, id);

-- The post and the user must exist. A user can like a post only once.
CREATE TABLE likes (
    post INTEGER NOT NULL REFERENCES posts,
    who  INTEGER NOT NULL REFERENCES users,
    PRIMARY KEY (post, who)
) STRICT;
CREATE TRIGGER liked AFTER INSERT ON likes BEGIN
    UPDATE posts SET like_count = like_count + 1 WHERE id = NEW.post;
END;
CREATE TRIGGER unliked AFTER DELETE ON likes BEGIN
    UPDATE posts SET like_count = like_count - 1 WHERE id = OLD.post;
END;

-- The posts in a user's home timeline. The post and the reader must exist. Each pair is unique.
CREATE TABLE timelines (
    post   INTEGER NOT NULL REFERENCES posts,
    reader INTEGER NOT NULL REFERENCES users,
    PRIMARY KEY (reader, post)
) STRICT;

-- The photos in a post. The post must exist. Positions range from 1 to 10 and are unique per post.
CREATE TABLE media (
    post     INTEGER NOT NULL REFERENCES posts,
    position INTEGER NOT NULL CHECK (position BETWEEN 1 AND 10),
    file     INTEGER NOT NULL,
    PRIMARY KEY (post, position)
) STRICT;

-- The conversation and the user must exist. Each pair is unique.
CREATE TABLE members (
    conversation INTEGER NOT NULL REFERENCES conversations,
    who          INTEGER NOT NULL REFERENCES users,
    PRIMARY KEY (conversation, who)
) STRICT;

-- The sender must be a member of the conversation. `seq` is at least 1 and unique per conversation.
-- `sent_at` comes from the sender's clock and can have any value.
CREATE TABLE messages (
    conversation INTEGER NOT NULL,
    seq          INTEGER NOT NULL CHECK (seq >= 1),
    sender       INTEGER NOT NULL,
    sent_at      INTEGER NOT NULL,
    PRIMARY KEY (conversation, seq),
    FOREIGN KEY (conversation, sender) REFERENCES members
) STRICT;

-- The reader has read everything up to `seq`, which must be a message in this conversation. The
-- reader must be a member of the conversation and has at most one receipt in it.
CREATE TABLE receipts (
    conversation INTEGER NOT NULL,
    reader       INTEGER NOT NULL,
    seq          INTEGER NOT NULL,
    PRIMARY KEY (conversation, reader),
    FOREIGN KEY (conversation, reader) REFERENCES members,
    FOREIGN KEY (conversation, seq) REFERENCES messages
) STRICT;
