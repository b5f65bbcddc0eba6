-- SQL self-joins: managers, pairs and overlaps
--
-- Some questions compare a row with other rows of the same table. The first two below are among the
-- most common in SQL interviews. The tables and their sample rows are in shop.sql.
--
-- Write one SELECT below each `-- name:` line, in place of the TODO comment. The result's columns
-- are in parentheses, and are matched by position. Rows may be in any order unless the question
-- gives one.
--
-- 1. managers (employee, manager): every employee's name and their manager's name, which is NULL if
--    they have no manager.
-- 2. above_manager (id, difference): the employees whose salary is higher than their own manager's,
--    and by how much.
-- 3. bought_together (first_id, second_id, orders): each pair of different products that appear
--    together in at least two orders of any status, and the number of those orders. The lower
--    product ID comes first.
-- 4. promotion_conflicts (first_id, second_id): each pair of different promotions for the same
--    product that have at least one day in common. The lower promotion ID comes first.
--
-- Example: for the sample rows, managers returns ('Eve', NULL), ('Finn', 'Eve'), ('Gus', 'Finn'),
-- ('Hana', 'Finn'), ('Ivo', 'Eve'). Each question's result is shown below its name.
--
-- How it's tested: SQLite runs each answer on the sample rows and on 250 generated shops, and a
-- failure shows the smallest database that reproduces it. To see the rows of any query, write it
-- below `-- name: scratch` and save.

-- name: managers
-- Sample result (employee, manager): ('Eve', NULL), ('Finn', 'Eve'), ('Gus', 'Finn'),
--   ('Hana', 'Finn'), ('Ivo', 'Eve')
-- TODO step 1: every employee and their manager

-- name: above_manager
-- Sample result (id, difference): (3, 1000)
-- TODO step 2: the employees who earn more than their manager

-- name: bought_together
-- Sample result (first_id, second_id, orders): (1, 2, 2)
-- TODO step 3: the pairs of products that share at least two orders

-- name: promotion_conflicts
-- Sample result (first_id, second_id): (1, 2)
-- TODO step 4: the pairs of promotions that overlap

-- name: scratch
-- SELECT * FROM employees;
