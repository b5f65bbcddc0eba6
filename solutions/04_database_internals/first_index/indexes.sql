-- Three slow queries
--
-- A company has some shops, and keeps all their orders in one table. The program asks it
-- three questions all day long. With each month they take a little longer, because
-- SQLite looks at every order to answer them.
--
--    orders (id, shop, customer, day, cents)
--
--    1. all orders of a customer
--       SELECT id, day, cents FROM orders WHERE customer = ?
--    2. the orders of a customer from a day on
--       SELECT id, cents FROM orders WHERE customer = ? AND day >= ?
--    3. the ten newest orders of a shop
--       SELECT id, day, cents FROM orders WHERE shop = ? ORDER BY day DESC LIMIT 10
--
-- Each `?` stands for a number that the program fills in. `day` is a number that grows by 1
-- each day, and `DESC` sorts from the largest to the smallest.
--
-- Write the indexes that make all three fast. The queries stay as they are.
-- 1. Each query finds its rows through an index. It does not look through many other rows,
--    and it does not sort.
-- 2. There are three indexes at most, and none of them refuses an order.
-- 3. Each index is of use: if it were the only one, SQLite would take it for one of the
--    queries. The table itself is sorted by `id` already.
--
-- Example: this line makes an index with the name `by_price`. It helps none of the queries.
--    CREATE INDEX by_price ON orders (cents);
--
-- How it is judged: SQLite runs the queries on 5,000 orders, shows its query plan, and
-- counts the small steps that it takes. A query may take 300 steps, and a scan takes more
-- than 10,000. To look yourself, start `sqlite3`, paste `orders.sql` and your indexes, and
-- write EXPLAIN QUERY PLAN in front of a query.

-- Sorted by customer first, so it serves the first query as well as the second.
CREATE INDEX orders_by_customer ON orders (customer, day);

-- The newest orders of a shop are the last ones of its part, and SQLite reads them backwards.
CREATE INDEX orders_by_shop ON orders (shop, day);
