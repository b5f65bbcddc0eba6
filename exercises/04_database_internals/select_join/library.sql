-- The example library. Given: read this file, but don't change it.

CREATE TABLE books (
    id    INT PRIMARY KEY,
    title TEXT,
    year  INTEGER     -- the year in which it came out
);

CREATE TABLE loans (
    id       INT PRIMARY KEY,
    book_id  INTEGER NOT NULL REFERENCES books (id),
    reader   TEXT,
    returned INTEGER   -- 1: the book is back. 0: the reader still has it at home
);

INSERT INTO books VALUES (1, 'Solaris', 1961), (2, 'Dracula', 1897), (3, 'Frankenstein', 1818);
INSERT INTO loans VALUES (1, 2, 'Ann', 1), (2, 2, 'Bob', 0), (3, 3, 'Ann', 0);
