-- AUTOINCREMENT never reuses an ID, so an old token can't identify a new user.
-- NOCASE makes comparisons ignore the case of ASCII letters.
CREATE TABLE users (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    username TEXT NOT NULL COLLATE NOCASE UNIQUE,
    email TEXT NOT NULL COLLATE NOCASE UNIQUE,
    password TEXT NOT NULL,
    bio TEXT,
    image TEXT
);
