-- Two many-to-many relationships. Each primary key is the pair, so a pair can't be stored twice.
CREATE TABLE follows (
    follower_id TEXT NOT NULL REFERENCES users (id),
    followed_id TEXT NOT NULL REFERENCES users (id),
    PRIMARY KEY (follower_id, followed_id)
) STRICT;

CREATE TABLE favorites (
    article_id INTEGER NOT NULL REFERENCES articles (id) ON DELETE CASCADE,
    user_id    TEXT NOT NULL REFERENCES users (id),
    PRIMARY KEY (article_id, user_id)
) STRICT;
