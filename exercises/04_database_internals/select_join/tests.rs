//! Compares the queries in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions = Questions::new(include_str!("library.sql"), references::SELECT_JOIN);

#[test]
fn old_books_are_sorted_oldest_first() {
    QUESTIONS.check_case("old_books", "");
}

#[test]
fn old_books_excludes_1950() {
    check(
        "old_books",
        "(1, 'Emma', 1815), (2, 'Shane', 1949), (3, 'I, Robot', 1950), (4, 'Foundation', 1951)",
        "",
    );
    let books = (0..12).map(|id| format!("({id}, 'Volume {id}', {})", 1500 - 200 * id));
    check("old_books", &Vec::from_iter(books).join(", "), "");
}

#[test]
fn at_home_lists_only_unreturned_loans() {
    QUESTIONS.check_case("at_home", "");
}

#[test]
fn at_home_joins_on_book_id() {
    check(
        "at_home",
        "(1, 'Emma', 1815), (2, 'Walden', 1854)",
        "(1, 2, 'Ann', 0), (2, 1, 'Bob', 0)",
    );
    check(
        "at_home",
        "(1, 'Emma', 1815), (2, 'Walden', 1854)",
        "(1, 1, 'Ann', 0), (2, 1, 'Ann', 1), (3, 2, 'Ann', 0)",
    );
    check(
        "at_home",
        "(0, 'Emma', 1815), (10, 'EMMA', 1996)",
        "(0, 0, 'Ann', 0), (1, 10, 'Ann', 0)",
    );
}

#[test]
fn loan_counts_has_one_row_per_borrowed_book() {
    QUESTIONS.check_case("loan_counts", "");
}

#[test]
fn loan_counts_includes_returned_loans() {
    check(
        "loan_counts",
        "(1, 'Emma', 1815)",
        "(1, 1, 'Ann', 1), (2, 1, 'Ann', 1)",
    );
}

#[test]
fn loan_counts_adds_up_loans_across_readers() {
    check(
        "loan_counts",
        "(1, 'Emma', 1815)",
        "(1, 1, 'Ann', 1), (2, 1, 'Bob', 0)",
    );
    check(
        "loan_counts",
        "(0, 'Emma', 1815), (10, 'EMMA', 1996)",
        "(0, 0, 'Ann', 0), (1, 10, 'Ann', 0)",
    );
}

#[test]
fn loan_counts_omits_books_never_borrowed() {
    check(
        "loan_counts",
        "(1, 'Emma', 1815), (2, 'Walden', 1854)",
        "(1, 1, 'Ann', 0)",
    );
}

#[test]
fn old_books_is_correct_for_30_random_libraries() {
    QUESTIONS.check("old_books", &[]);
}

#[test]
fn at_home_is_correct_for_30_random_libraries() {
    QUESTIONS.check("at_home", &[]);
}

#[test]
fn loan_counts_is_correct_for_30_random_libraries() {
    QUESTIONS.check("loan_counts", &[]);
}

/// Checks a query on a database that has only these rows.
#[track_caller]
fn check(name: &str, books: &str, loans: &str) {
    let mut script =
        format!("DELETE FROM loans; DELETE FROM books; INSERT INTO books VALUES {books};");
    if !loans.is_empty() {
        script += &format!("INSERT INTO loans VALUES {loans}");
    }
    QUESTIONS.check_case(name, &script);
}
