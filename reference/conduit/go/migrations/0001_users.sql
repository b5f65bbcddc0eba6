-- NOCASE makes comparisons and the UNIQUE constraints ignore ASCII case.
CREATE TABLE users (
    id       TEXT PRIMARY KEY,
    username TEXT NOT NULL COLLATE NOCASE UNIQUE,
    email    TEXT NOT NULL COLLATE NOCASE UNIQUE,
    password TEXT NOT NULL,
    bio      TEXT NOT NULL DEFAULT '',
    image    TEXT NOT NULL DEFAULT ''
) STRICT;
