-- One row for each email address, in lowercase, whether or not it has an account.
CREATE TABLE login_attempts (
    email       text PRIMARY KEY,
    attempts    bigint NOT NULL,
    window_ends timestamptz NOT NULL
);
