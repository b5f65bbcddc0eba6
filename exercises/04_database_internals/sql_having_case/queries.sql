-- SQL aggregation: HAVING and CASE
--
-- The shop's weekly dashboard needs five summaries. An order of any status counts unless the
-- question says otherwise. The tables and their sample rows are in shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. paid_summary (orders, buyers, revenue): exactly one row with the number of paid orders, the
--    number of different customers who placed them, and the sum of their totals. Guest orders
--    count, but guests aren't customers. Without any paid orders, all three are 0.
-- 2. loyal_customers (customer_id, spent): the customers who have at least two paid orders, and
--    whose paid totals add up to more than 5000. `spent` is that sum.
-- 3. price_bands (band, products): the number of products in each price band: 'low' is below 1000,
--    'mid' is from 1000 to 4999, and 'high' is the rest. Leave out a band that has no products.
-- 4. status_pivot (customer_id, paid, refunded): every customer, with their number of paid orders
--    and their number of refunded orders. Either can be 0.
-- 5. refund_rates (country, percent): for each known country whose customers have at least two
--    orders in total, the percentage of those orders that were refunded, from 0 to 100. Don't round
--    it.
--
-- Example: for the sample rows, paid_summary returns (4, 2, 13500). Each question's result is shown
-- below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: paid_summary
-- Sample result (orders, buyers, revenue): (4, 2, 13500)
-- TODO step 1: one row about the paid orders

-- name: loyal_customers
-- Sample result (customer_id, spent): (1, 11500)
-- TODO step 2: the customers with several paid orders worth over 5000

-- name: price_bands
-- Sample result (band, products): ('high', 1), ('low', 2), ('mid', 2)
-- TODO step 3: the number of products in each price band

-- name: status_pivot
-- Sample result (customer_id, paid, refunded): (1, 2, 0), (2, 1, 1), (3, 0, 0), (4, 0, 0)
-- TODO step 4: each customer's paid and refunded orders, side by side

-- name: refund_rates
-- Sample result (country, percent): ('DE', 50), ('US', 0)
-- TODO step 5: the percentage of refunded orders in each country

-- name: scratch
-- SELECT id, status, total, ordered_at FROM orders;
