-- Recursive SQL: calendars, trees and graphs
--
-- The shop's categories and employees form trees, and its product suggestions form a graph. None of
-- them has a maximum depth, so a fixed number of joins won't work. The tables and their sample rows
-- are in shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. daily_orders (day, orders): each of the seven days from 2024-02-26 to 2024-03-03, in order,
--    with the number of paid orders placed on that day, which can be 0.
-- 2. breadcrumbs (id, path): every category, with the names from its top-level category down to
--    itself, separated by ' > '.
-- 3. team_sizes (id, reports): every employee, with the number of people who report to them
--    directly or indirectly, which can be 0.
-- 4. reachable_products (id): each product that you can reach from product 1 by following one or
--    more suggestions, once. Leave out product 1 itself.
--
-- Example: for the sample rows, daily_orders returns ('2024-02-26', 0), ('2024-02-27', 1),
-- ('2024-02-28', 0), ('2024-02-29', 1), ('2024-03-01', 0), ('2024-03-02', 0), ('2024-03-03', 0).
-- Each question's result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: daily_orders
-- Sample result (day, orders): ('2024-02-26', 0), ('2024-02-27', 1), ('2024-02-28', 0),
--   ('2024-02-29', 1), ('2024-03-01', 0), ('2024-03-02', 0), ('2024-03-03', 0)
-- TODO step 1: the paid orders on each day of one week

-- name: breadcrumbs
-- Sample result (id, path): (1, 'Home'), (2, 'Home > Kitchen'), (3, 'Home > Kitchen > Cups'),
--   (4, 'Office')
-- TODO step 2: every category's path from the top

-- name: team_sizes
-- Sample result (id, reports): (1, 4), (2, 2), (3, 0), (4, 0), (5, 0)
-- TODO step 3: how many people are below each employee

-- name: reachable_products
-- Sample result (id): (2), (3)
-- TODO step 4: the products that suggestions lead to from product 1

-- name: scratch
-- SELECT id, status, total, ordered_at FROM orders;
