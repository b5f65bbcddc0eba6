-- SQL basics: SELECT, JOIN and GROUP BY
--
-- A small library has two tables. One lists its books, and the other records every loan. You've
-- been asked for three reports.
--
--    books                          loans
--    id   title          year       id   book_id   reader   returned
--     1   Solaris        1961        1      2       Ann        1
--     2   Dracula        1897        2      2       Bob        0
--     3   Frankenstein   1818        3      3       Ann        0
--
-- `book_id` is the `id` of the book. `returned` is 1 once the book has been returned, and 0 while
-- it is still checked out. These tables contain no NULLs, and no two books have the same title or
-- the same year.
--
-- Write one SELECT for each report, and delete the TODO line above it. Keep the `-- name:` lines,
-- because the tests use them to find your queries.
-- 1. old_books (title): the books published before 1950, oldest first.
-- 2. at_home (reader, title): who currently has which book checked out.
-- 3. loan_counts (title, loans): how many times each book has been borrowed, including loans that
--    were returned. Leave out books that have never been borrowed.
-- The names in parentheses are the result columns, in order. The second and third queries may
-- return their rows in any order.
--
-- Example: these are the correct results for the tables above.
--    old_books     Frankenstein | Dracula
--    at_home       Bob, Dracula | Ann, Frankenstein
--    loan_counts   Dracula, 2 | Frankenstein, 1
--
-- How it's tested: SQLite runs your queries on these tables and then on 30 random libraries. A
-- failure shows the smallest library that reproduces it. To see the rows of any query, write it
-- below the line `-- name: scratch` at the end of this file, and save.

-- name: old_books
-- TODO step 1: the titles of books published before 1950, oldest first
SELECT 'title';

-- name: at_home
-- TODO step 2: the reader and title of each loan that has not been returned
SELECT 'reader', 'title';

-- name: loan_counts
-- TODO step 3: the title and number of loans of each book that has been borrowed
SELECT 'title', 0;

-- name: scratch
-- SELECT * FROM books;
