-- SQL subqueries, CTEs and set operations
--
-- The marketing team wants five lists, and each takes more than one step to compute. An order of
-- any status counts unless the question says otherwise. The tables and their sample rows are in
-- shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. above_average (id): the products that cost more than the average price of all products with
--    the same `category_id`. Leave out products without a category.
-- 2. mailing_list (email): every email address of a customer or a subscriber, converted to
--    lowercase with `LOWER`, and without duplicates.
-- 3. window_shoppers (customer_id): each customer who has at least one visit but no paid order,
--    once.
-- 4. customer_totals (customer_id, spent, units): for each customer who has a paid order, the sum
--    of their paid orders' totals, and the sum of the quantities of those orders' items, or 0 if
--    there are none.
-- 5. collectors (customer_id, category_id): each customer and category for which the customer's
--    paid orders, taken together, contain every product with that `category_id`. Leave out
--    categories without products.
--
-- Example: for the sample rows, above_average returns (4). Each question's result is shown below
-- its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: above_average
-- Sample result (id): (4)
-- TODO step 1: the products that cost more than their category's average

-- name: mailing_list
-- Sample result (email): ('ann@mail.example'), ('bob.k@mail.example'), ('cem@work.example'),
--   ('dana@mail.example'), ('zoe@mail.example')
-- TODO step 2: every customer's and subscriber's address, once

-- name: window_shoppers
-- Sample result (customer_id): (4)
-- TODO step 3: the customers who visited but have no paid order

-- name: customer_totals
-- Sample result (customer_id, spent, units): (1, 11500, 5), (2, 1500, 3)
-- TODO step 4: each buyer's money spent and units bought

-- name: collectors
-- Sample result (customer_id, category_id): (1, 3), (1, 4), (2, 3)
-- TODO step 5: the customers who bought every product in a category

-- name: scratch
-- SELECT id, name, price FROM products;
