-- name: old_books
SELECT title FROM books WHERE year < 1950 ORDER BY year;

-- name: at_home
SELECT loans.reader, books.title
FROM loans JOIN books ON books.id = loans.book_id
WHERE loans.returned = 0;

-- name: loan_counts
SELECT books.title, COUNT(*) AS loans
FROM loans JOIN books ON books.id = loans.book_id
GROUP BY books.id;
