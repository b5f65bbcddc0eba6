-- The email is in lowercase. It has no foreign key, because unknown addresses are counted too.
CREATE TABLE login_failures (
    email       TEXT COLLATE "C" PRIMARY KEY,
    failures    BIGINT NOT NULL,
    window_ends TIMESTAMPTZ NOT NULL
);
