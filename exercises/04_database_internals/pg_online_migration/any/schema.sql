CREATE TABLE orders (id bigint PRIMARY KEY, total numeric(12, 2) NOT NULL);

-- 250 orders with IDs in two distant ranges.
INSERT INTO orders SELECT n + n / 151 * 5000000000000, n + 0.29 FROM generate_series(250, 1, -1) n;
