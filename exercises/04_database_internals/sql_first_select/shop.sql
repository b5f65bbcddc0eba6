-- The shop's tables and sample rows. Given: read this file, but don't change it.
--
-- Money is in cents and can be 0. Timestamps look like '2024-03-01 12:00:00' (UTC), and days like
-- '2024-03-01'. Text is ASCII. Only primary keys are unique, and they are never NULL. IDs have gaps,
-- and a higher ID doesn't mean a newer row. Any table can be empty.

CREATE TABLE customers (
    id      INT PRIMARY KEY,
    name    TEXT NOT NULL,
    email   TEXT NOT NULL,  -- has exactly one @, and may contain uppercase letters
    country TEXT            -- NULL: unknown
);
INSERT INTO customers VALUES
    (1, 'Ann', 'ann@mail.example', 'US'),
    (2, 'Bob', 'Bob.K@Mail.example', 'DE'),
    (3, 'Cem', 'cem@work.example', NULL),
    (4, 'Dana', 'dana@mail.example', 'US');

CREATE TABLE categories (
    id        INT PRIMARY KEY,
    name      TEXT NOT NULL,
    parent_id INT REFERENCES categories (id)  -- NULL: a top-level category. There are no cycles.
);
INSERT INTO categories VALUES (1, 'Home', NULL), (2, 'Kitchen', 1), (3, 'Cups', 2), (4, 'Office', NULL);

CREATE TABLE products (
    id          INT PRIMARY KEY,
    name        TEXT NOT NULL,
    category_id INT REFERENCES categories (id),  -- NULL: no category
    price       INT NOT NULL,                    -- today's price
    attributes  TEXT  -- NULL, or a JSON object. If it has "tags", that is an array of strings.
);
INSERT INTO products VALUES
    (1, 'Mug', 3, 800, '{"color":"red","tags":["gift"]}'),
    (2, 'Pen', 4, 250, '{"tags":["eco","gift"]}'),
    (3, 'Lamp', 4, 2000, '{"color":"blue"}'),
    (4, 'Desk', 4, 9000, NULL),
    (5, 'Rug', NULL, 2000, '{}');

CREATE TABLE orders (
    id          INT PRIMARY KEY,
    customer_id INT REFERENCES customers (id),  -- NULL: a guest, who isn't a customer
    status      TEXT NOT NULL,                  -- 'open', 'paid' or 'refunded'
    total       INT NOT NULL,                   -- with shipping and discounts, so not the items' sum
    ordered_at  TEXT NOT NULL,
    shipped_at  TEXT                            -- NULL: not shipped. Never before ordered_at.
);
INSERT INTO orders VALUES
    (10, 1, 'paid', 2000, '2023-12-31 18:00:00', '2024-01-03 09:00:00'),
    (11, 1, 'paid', 9500, '2024-01-02 10:00:00', '2024-01-03 09:00:00'),
    (12, 2, 'refunded', 800, '2024-01-02 15:30:00', NULL),
    (13, 2, 'paid', 1500, '2024-02-29 20:00:00', NULL),
    (14, NULL, 'paid', 500, '2024-02-27 08:00:00', '2024-02-27 16:00:00'),
    (15, 3, 'open', 2500, '2024-03-01 00:00:00', NULL);

-- An order can have no items.
CREATE TABLE order_items (
    order_id   INT REFERENCES orders (id),
    product_id INT REFERENCES products (id),
    quantity   INT NOT NULL,  -- the number of units, at least 1
    unit_price INT NOT NULL,  -- the price when the order was placed
    PRIMARY KEY (order_id, product_id)
);
INSERT INTO order_items VALUES
    (10, 1, 2, 700), (10, 2, 1, 250), (11, 3, 1, 2000), (11, 4, 1, 8000), (12, 1, 1, 800),
    (13, 1, 1, 800), (13, 2, 2, 250), (14, 2, 1, 250), (15, 3, 1, 2000);

CREATE TABLE employees (
    id         INT PRIMARY KEY,
    name       TEXT NOT NULL,
    department TEXT NOT NULL,
    salary     INT NOT NULL,                  -- per hour
    manager_id INT REFERENCES employees (id)  -- NULL: no manager. There are no cycles.
);
INSERT INTO employees VALUES
    (1, 'Eve', 'Sales', 7000, NULL), (2, 'Finn', 'IT', 6000, 1), (3, 'Gus', 'IT', 7000, 2),
    (4, 'Hana', 'IT', 6000, 2), (5, 'Ivo', 'Sales', 4001, 1);

-- One row for each page that a signed-in customer viewed.
CREATE TABLE visits (
    id          INT PRIMARY KEY,
    customer_id INT NOT NULL REFERENCES customers (id),
    visited_at  TEXT NOT NULL
);
INSERT INTO visits VALUES
    (1, 1, '2023-12-31 23:50:00'), (2, 1, '2024-01-01 00:10:00'), (3, 1, '2024-01-02 09:00:00'),
    (4, 1, '2024-01-05 09:00:00'), (5, 2, '2024-01-02 15:00:00'), (6, 4, '2024-01-02 11:00:00');

-- A product that has never been in stock has no row.
CREATE TABLE stock (
    product_id INT PRIMARY KEY REFERENCES products (id),
    quantity   INT NOT NULL,  -- at least 0
    shelf      TEXT           -- NULL: not assigned yet
);
INSERT INTO stock VALUES (1, 5, 'A1'), (2, 0, 'B2');

-- Goods that have arrived, but aren't counted in stock yet.
CREATE TABLE deliveries (
    id         INT PRIMARY KEY,
    product_id INT NOT NULL REFERENCES products (id),
    quantity   INT NOT NULL
);
INSERT INTO deliveries VALUES (1, 1, 10), (2, 3, 2), (3, 3, 4);

CREATE TABLE promotions (
    id         INT PRIMARY KEY,
    product_id INT NOT NULL REFERENCES products (id),
    first_day  TEXT NOT NULL,
    last_day   TEXT NOT NULL  -- inclusive, and never before first_day
);
INSERT INTO promotions VALUES
    (1, 1, '2024-02-25', '2024-02-28'), (2, 1, '2024-02-27', '2024-03-01'),
    (3, 1, '2024-03-04', '2024-03-04');

-- The page of product_id links to suggested_id. There can be cycles.
CREATE TABLE suggestions (
    product_id   INT REFERENCES products (id),
    suggested_id INT REFERENCES products (id),
    PRIMARY KEY (product_id, suggested_id)
);
INSERT INTO suggestions VALUES (1, 2), (2, 3), (3, 1), (4, 3);

-- The newsletter's subscribers, who don't have to be customers.
CREATE TABLE subscribers (
    id    INT PRIMARY KEY,
    email TEXT NOT NULL
);
INSERT INTO subscribers VALUES (1, 'ann@mail.example'), (2, 'zoe@mail.example'), (3, 'Ann@Mail.example');
