-- SQL constraints for a library schema
--
-- A library's database contains a loan for book 70, but there is no book 70. Another loan ended
-- before it started. Two books have the same shelf location, so one of them can never be found.
-- Several applications write to these tables, and each one forgets a different check.
--
-- Each book has its own shelf mark (call number), such as 'B 12'. There can be several copies of
-- the same title. In a loan, `book_id` is the `id` of the book. `first_day` and `last_day` are
-- integers that increase by 1 each day.
--
-- Add constraints to the two tables so that the database itself enforces these rules. Don't rename
-- any tables or columns. Delete each TODO line when you finish its step.
-- 1. No column contains NULL.
-- 2. Every loan refers to an existing book, so a book that has loans can't be deleted. A loan
--    doesn't end before it starts, but it may end on the same day.
-- 3. No two books have the same shelf mark.
-- Anything that doesn't violate these rules must be accepted.
--
-- Example: the library has one book, with id 1 and shelf mark 'A 1'.
--    INSERT INTO loans VALUES (1, 1, 'Ann', 20, 34)     accepted
--    INSERT INTO loans VALUES (2, 7, 'Bob', 20, 34)     rejected: there is no book 7
--    INSERT INTO loans VALUES (3, 1, 'Bob', 50, 49)     rejected: ends before it starts
--    INSERT INTO books VALUES (2, 'Emma', 'A 1')        rejected: duplicate shelf mark
--
-- How it's tested: SQLite creates your tables with foreign keys enabled. It then runs about 45
-- statements, including UPDATEs and DELETEs, and checks that each is correctly accepted or
-- rejected.
-- To try statements on a few sample rows, end this file with the line `-- name: scratch` and write
-- them below it. Their results appear on every save.

-- TODO step 1: no column contains NULL
-- TODO step 2: a loan refers to an existing book, and does not end before it starts
-- TODO step 3: no two books have the same shelf mark
CREATE TABLE books (
    id         INTEGER PRIMARY KEY,
    title      TEXT,
    shelf_mark TEXT
);

CREATE TABLE loans (
    id        INTEGER PRIMARY KEY,
    book_id   INTEGER,
    reader    TEXT,
    first_day INTEGER,
    last_day  INTEGER
);
