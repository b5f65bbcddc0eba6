-- Your first SQL queries: WHERE, ORDER BY and LIMIT
--
-- You've joined the team that runs an online shop, and your colleagues have five questions about
-- its data. Each one needs only a single table. The tables and their sample rows are in shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. budget_products (name, price): the products whose price is from 500 to 2000 cents, inclusive.
-- 2. known_countries (country): each country that has a customer, once, in alphabetical order.
--    Leave out NULL.
-- 3. customs_check (id, country): the customers whose country is unknown or isn't 'US'. Show an
--    unknown country as the string 'unknown'.
-- 4. unshipped_orders (id): the orders that haven't been shipped and whose status is 'open' or
--    'paid'.
-- 5. second_page (id, name): the second page of the catalog, which has three products per page. The
--    most expensive products come first, and at the same price, the lower ID comes first.
--
-- Example: for the sample rows, budget_products returns ('Lamp', 2000), ('Mug', 800),
-- ('Rug', 2000). Each question's result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: budget_products
-- Sample result (name, price): ('Lamp', 2000), ('Mug', 800), ('Rug', 2000)
-- TODO step 1: the products that cost 500 to 2000 cents

-- name: known_countries
-- Sample result (country): ('DE'), ('US')
-- TODO step 2: each known country once, in alphabetical order

-- name: customs_check
-- Sample result (id, country): (2, 'DE'), (3, 'unknown')
-- TODO step 3: the customers who may live outside the US

-- name: unshipped_orders
-- Sample result (id): (13), (15)
-- TODO step 4: the open or paid orders that haven't been shipped

-- name: second_page
-- Sample result (id, name): (1, 'Mug'), (2, 'Pen')
-- TODO step 5: the second page of the catalog

-- name: scratch
-- SELECT id, name, price FROM products;
