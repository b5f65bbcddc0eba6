CREATE TABLE orders (
    id bigint PRIMARY KEY,
    customer_id bigint NOT NULL,
    email text NOT NULL,
    status text NOT NULL,
    created_at timestamptz NOT NULL
);

-- `n` is an order's position in time. There are 20 orders a day, placed in pairs.
INSERT INTO orders
SELECT id,
       CASE WHEN n BETWEEN 3000 AND 5999 THEN 0 ELSE 1 + n / 10 END,
       CASE WHEN n < 5000 THEN 'Buyer_' ELSE 'buyer_' END || n % 2500 || '@example.com',
       CASE WHEN n >= 9900 THEN 'pending' ELSE 'shipped' END,
       timestamptz '2024-01-01' + n / 2 * interval '144 minutes'
FROM (SELECT id, id * 7919 % 10000 AS n FROM generate_series(1, 10000) id) numbered
ORDER BY md5(id::text);
