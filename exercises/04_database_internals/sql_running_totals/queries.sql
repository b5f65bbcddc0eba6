-- SQL running totals, moving averages and LAG
--
-- The shop's charts show how its sales develop over time. Only paid orders count in this exercise.
-- An order belongs to the day and month of its `ordered_at`, and revenue is the sum of the totals,
-- including those of guest orders. The tables and their sample rows are in shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. running_spend (order_id, spent): each order of a customer, with the sum of that customer's
--    totals up to and including this order. An order comes before another if it has an earlier
--    `ordered_at`, or the same one and a lower ID. Leave out guest orders.
-- 2. days_between_orders (order_id, days): the same orders, with the number of calendar days since
--    the customer's previous order in that sequence, or NULL for their first. From 23:59 to 00:01
--    is one calendar day.
-- 3. moving_average (day, average): each day that has an order, earliest first, with the average
--    daily revenue of that day and the two calendar days before it. Any day without orders counts
--    as 0, so always divide by three. Don't round.
-- 4. monthly_growth (month, growth): each month that has an order, as 'YYYY-MM' and earliest first,
--    with its revenue minus the previous calendar month's. Any month without orders has a revenue
--    of 0.
--
-- Example: for the sample rows, running_spend returns (10, 2000), (11, 11500), (13, 1500). Each
-- question's result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: running_spend
-- Sample result (order_id, spent): (10, 2000), (11, 11500), (13, 1500)
-- TODO step 1: each customer's total so far, after each order

-- name: days_between_orders
-- Sample result (order_id, days): (10, NULL), (11, 2), (13, NULL)
-- TODO step 2: the days since each customer's previous order

-- name: moving_average
-- Sample result (day, average): ('2023-12-31', 666.666667), ('2024-01-02', 3833.333333),
--   ('2024-02-27', 166.666667), ('2024-02-29', 666.666667)
-- TODO step 3: the three-day moving average of the revenue

-- name: monthly_growth
-- Sample result (month, growth): ('2023-12', 2000), ('2024-01', 7500), ('2024-02', -7500)
-- TODO step 4: each month's change in revenue

-- name: scratch
-- SELECT id, status, total, ordered_at FROM orders;
