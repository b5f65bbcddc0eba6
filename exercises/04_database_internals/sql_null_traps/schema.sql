-- The shop's tables, as they evolved over the years. Given: read this file, but don't change it.

CREATE TABLE customers (
    id   INTEGER PRIMARY KEY,
    name TEXT    -- not unique; NULL: the customer never told us
);

CREATE TABLE orders (
    id          INTEGER PRIMARY KEY,
    customer_id INTEGER REFERENCES customers (id),  -- NULL: a guest, without an account
    status      TEXT,   -- 'paid', 'open' or 'refunded'; NULL: the payment is unclear
    created_at  TEXT    -- UTC, 'YYYY-MM-DD HH:MM:SS'; NULL: imported, the date is lost
);

INSERT INTO customers VALUES (1, 'Ada'), (2, NULL);
INSERT INTO orders VALUES
    (10, 1, 'open', '2024-03-01 12:00:00'),
    (11, 1, 'paid', '2024-03-01 12:00:00'),
    (12, NULL, 'paid', '2024-03-01 13:00:00');
