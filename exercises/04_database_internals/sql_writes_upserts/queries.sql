-- SQL writes: INSERT, UPDATE, DELETE and upserts
--
-- Five maintenance jobs currently read rows into the application, change them and write them back.
-- Replace each with a single statement. Every job starts from the original rows, and must leave
-- everything else unchanged. The tables and their sample rows are in shop.sql.
--
-- Write one statement below each `-- name:` line, in place of the TODO comment. Only the third one
-- returns a column.
--
-- 1. add_missing_stock: give each product that has no row in `stock` a row with a quantity of 0 and
--    no shelf.
-- 2. discount_unsold: lower the price of each product that isn't in any paid order by 500, but not
--    below 0.
-- 3. reserve_three (quantity): if at least three units of product 1 are in stock, subtract three
--    and return the new quantity. Otherwise, change nothing and return no rows.
-- 4. delete_duplicates: among subscribers whose addresses are equal, ignoring case, delete all but
--    the one with the lowest ID.
-- 5. receive_deliveries: add the quantity of every delivery to its product's stock. A product that
--    has no row in `stock` gets one without a shelf. Don't change `deliveries`.
--
-- Example: for the sample rows, after add_missing_stock, stock gains (3, 0, NULL), (4, 0, NULL) and
-- (5, 0, NULL). Each question's result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: add_missing_stock
-- Sample result: stock gains (3, 0, NULL), (4, 0, NULL) and (5, 0, NULL)
-- TODO step 1: a stock row for each product that has none

-- name: discount_unsold
-- Sample result: the price of product 5 becomes 1500
-- TODO step 2: lower the price of the products that haven't sold

-- name: reserve_three
-- Sample result (quantity): (2)
-- TODO step 3: take three units of product 1, if there are enough

-- name: delete_duplicates
-- Sample result: subscriber 3 is deleted
-- TODO step 4: keep one subscriber per email address

-- name: receive_deliveries
-- Sample result: stock becomes (1, 15, 'A1'), (2, 0, 'B2') and (3, 6, NULL)
-- TODO step 5: add the deliveries to the stock

-- name: scratch
-- SELECT id, name, price FROM products;
