-- Dates and times in SQL
--
-- The finance and logistics teams report by month and by day. The shop has several years of data,
-- so month ends, year ends and leap days all matter. An order of any status counts unless the
-- question says otherwise. The tables and their sample rows are in shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. february_orders (id): the orders that were placed in February 2024.
-- 2. monthly_revenue (month, revenue): each month in which a paid order was placed, as 'YYYY-MM',
--    and the sum of those orders' totals. The earliest month comes first.
-- 3. late_shipments (id, hours): the orders that were shipped more than 48 hours after they were
--    placed, and the number of whole hours that passed, rounded down. Leave out unshipped orders.
-- 4. next_day_retention (day, visitors, returned): each day on which some customer had their first
--    visit, the number of such customers, and how many of them also visited on the next calendar
--    day, which can be 0.
--
-- Example: for the sample rows, february_orders returns (13), (14). Each question's result is shown
-- below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: february_orders
-- Sample result (id): (13), (14)
-- TODO step 1: the orders placed in February 2024

-- name: monthly_revenue
-- Sample result (month, revenue): ('2023-12', 2000), ('2024-01', 9500), ('2024-02', 2000)
-- TODO step 2: the paid revenue of each month

-- name: late_shipments
-- Sample result (id, hours): (10, 63)
-- TODO step 3: the orders shipped after more than 48 hours

-- name: next_day_retention
-- Sample result (day, visitors, returned): ('2023-12-31', 1, 1), ('2024-01-02', 2, 0)
-- TODO step 4: how many new visitors came back the next day

-- name: scratch
-- SELECT id, status, total, ordered_at FROM orders;
