-- SQL ranking: ROW_NUMBER, RANK, DENSE_RANK and top N per group
--
-- Interviewers like ranking questions because the wording decides what happens in a tie. Read each
-- of these five closely. The tables and their sample rows are in shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. salary_ranks (id, place, level): every employee, ranked by salary within their department,
--    highest first. Equal salaries share a number. After a tie, `place` skips numbers (1, 1, 3),
--    and `level` doesn't (1, 1, 2).
-- 2. third_highest_salary (salary): exactly one row with the third-highest distinct salary in the
--    company, or NULL if there are fewer than three.
-- 3. recent_orders (customer_id, order_id): each customer's two most recent paid orders by
--    `ordered_at`, or their only one. In a tie, the higher ID counts as more recent.
-- 4. best_sellers (category_id, product_id, units): for each `category_id`, the product with the
--    most units in paid orders, or all such products in a tie. Leave out products without a
--    category or without paid units.
-- 5. median_salaries (department, median): each department's median salary. With an even number of
--    employees, that is the mean of the two middle salaries. Don't round it.
--
-- Example: for the sample rows, salary_ranks returns (1, 1, 1), (2, 2, 2), (3, 1, 1), (4, 2, 2),
-- (5, 2, 2). Each question's result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: salary_ranks
-- Sample result (id, place, level): (1, 1, 1), (2, 2, 2), (3, 1, 1), (4, 2, 2), (5, 2, 2)
-- TODO step 1: every employee's rank and pay level

-- name: third_highest_salary
-- Sample result (salary): (4001)
-- TODO step 2: the third-highest distinct salary

-- name: recent_orders
-- Sample result (customer_id, order_id): (1, 10), (1, 11), (2, 13)
-- TODO step 3: each customer's two most recent paid orders

-- name: best_sellers
-- Sample result (category_id, product_id, units): (3, 1, 3), (4, 2, 4)
-- TODO step 4: the best-selling products of each category

-- name: median_salaries
-- Sample result (department, median): ('IT', 6000), ('Sales', 5500.5)
-- TODO step 5: each department's median salary

-- name: scratch
-- SELECT * FROM employees;
