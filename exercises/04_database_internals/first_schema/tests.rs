//! Runs statements against the tables from `schema.sql` in SQLite, and checks which are accepted.

use rusqlite::{Connection, ErrorCode};

const BOOKS: [&str; 2] = [
    "INSERT INTO books (id, title, shelf_mark) VALUES (1, 'Dracula', 'A 1')",
    "INSERT INTO books (id, title, shelf_mark) VALUES (2, 'Solaris', 'B 12')",
];
/// Book 1 has a loan, and book 2 has none.
const LOAN: &str =
    "INSERT INTO loans (id, book_id, reader, first_day, last_day) VALUES (1, 1, 'Ann', 20, 34)";

/// The rules from the problem statement, as they appear in failure messages.
const COMPLETE: Rule = Rule(1, "no column contains NULL");
const EXISTS: Rule = Rule(2, "a loan refers to an existing book");
const IN_ORDER: Rule = Rule(2, "a loan does not end before it starts");
const OWN_PLACE: Rule = Rule(3, "no two books have the same shelf mark");

#[test]
fn rejects_null_in_books() {
    refused(
        COMPLETE,
        "INSERT INTO books (id, title, shelf_mark) VALUES (3, NULL, 'C 3')",
    );
    refused(COMPLETE, "INSERT INTO books (id, title) VALUES (3, 'Emma')");
    refused(COMPLETE, "UPDATE books SET title = NULL WHERE id = 2");
    refused(COMPLETE, "UPDATE books SET shelf_mark = NULL WHERE id = 2");
}

#[test]
fn rejects_null_in_loans() {
    for values in [
        "NULL, 'Bob', 40, 50",
        "2, NULL, 40, 50",
        "2, 'Bob', NULL, 50",
        "2, 'Bob', 40, NULL",
    ] {
        refused(COMPLETE, &loan(values));
    }
    for column in ["book_id", "reader", "first_day", "last_day"] {
        let sql = format!("UPDATE loans SET {column} = NULL WHERE id = 1");
        refused(COMPLETE, &sql);
    }
    for table in ["books", "loans"] {
        let sql = format!("UPDATE {table} SET id = NULL WHERE id = 1");
        assert!(
            library(1, &sql).execute(&sql, []).is_err(),
            "this statement should be rejected, but it was accepted:\n  {sql}\nIn SQLite, a primary key \
             allows NULL unless its type is exactly INTEGER or it is declared NOT NULL."
        );
    }
}

#[test]
fn accepts_loan_of_existing_book() {
    accepted(EXISTS, &loan("2, 'Bob', 40, 50"));
    accepted(EXISTS, &loan("1, 'Ann', 40, 50"));
    accepted(EXISTS, "UPDATE loans SET book_id = 2 WHERE id = 1");
    for values in [
        "1, 'Ann', 20, 34",
        "2, '', 0, 0",
        "2, 'Bob', -5, -3",
        "2, 'Bob', 9, 10000000000",
    ] {
        accepted(EXISTS, &loan(values));
    }
}

#[test]
fn rejects_loan_of_nonexistent_book() {
    refused(EXISTS, &loan("7, 'Bob', 40, 50"));
    refused(EXISTS, "UPDATE loans SET book_id = 7 WHERE id = 1");
    refused(EXISTS, &loan("0, 'Bob', 40, 50"));
}

#[test]
fn a_book_can_be_deleted_only_if_it_has_no_loans() {
    refused(EXISTS, "DELETE FROM books WHERE id = 1");
    accepted(EXISTS, "DELETE FROM books WHERE id = 2");
    accepted(EXISTS, "DELETE FROM loans WHERE id = 1");
}

#[test]
fn rejects_loan_that_ends_before_it_starts() {
    refused(IN_ORDER, &loan("2, 'Bob', 50, 49"));
    refused(IN_ORDER, "UPDATE loans SET last_day = 19 WHERE id = 1");
    refused(IN_ORDER, "UPDATE loans SET first_day = 35 WHERE id = 1");
}

#[test]
fn accepts_same_day_loan() {
    accepted(IN_ORDER, &loan("2, 'Bob', 50, 50"));
    accepted(IN_ORDER, "UPDATE loans SET last_day = 20 WHERE id = 1");
}

#[test]
fn no_two_books_have_the_same_shelf_mark() {
    refused(OWN_PLACE, &book("'Emma', 'A 1'"));
    refused(
        OWN_PLACE,
        "UPDATE books SET shelf_mark = 'A 1' WHERE id = 2",
    );
}

#[test]
fn a_second_copy_with_its_own_shelf_mark_is_accepted() {
    accepted(OWN_PLACE, &book("'Dracula', 'A 2'"));
    accepted(
        OWN_PLACE,
        "UPDATE books SET shelf_mark = 'C 1' WHERE id = 1",
    );
    for values in [
        "'Emma', 'a 1'",
        "'Emma', 'A 1 '",
        "'', ''",
        "'Emma', 'in the cellar, behind the stairs'",
    ] {
        accepted(OWN_PLACE, &book(values));
    }
    accepted(OWN_PLACE, "UPDATE books SET id = -1 WHERE id = 2");
}

// ---------------------------------------------------------------------------------------------
// Test helpers

struct Rule(usize, &'static str);

fn book(title_and_mark: &str) -> String {
    format!("INSERT INTO books (id, title, shelf_mark) VALUES (3, {title_and_mark})")
}

fn loan(values: &str) -> String {
    format!("INSERT INTO loans (id, book_id, reader, first_day, last_day) VALUES (2, {values})")
}

#[track_caller]
fn accepted(Rule(step, rule): Rule, sql: &str) {
    if let Err(e) = library(step, sql).execute(sql, []) {
        panic!(
            "this statement is valid, but it was rejected:\n  {sql}\nSQLite says: {e}\nrule \
             being tested: {rule}"
        );
    }
}

#[track_caller]
fn refused(Rule(step, rule): Rule, sql: &str) {
    match library(step, sql).execute(sql, []) {
        Ok(_) => panic!(
            "this statement should be rejected, but it was accepted:\n  {sql}\nrule it \
             violates: {rule}"
        ),
        Err(e) if e.sqlite_error_code() == Some(ErrorCode::ConstraintViolation) => {}
        Err(e) => panic!(
            "this statement failed with an error other than a constraint violation:\n  \
             {sql}\nSQLite says: {e}"
        ),
    }
}

/// Creates a fresh library for the statement. It includes a loan only when that is relevant, so a
/// mistake in `loans` doesn't affect the tests for `books`. Fails while the step's TODO line is
/// still in the schema.
#[track_caller]
fn library(step: usize, statement: &str) -> Connection {
    sqlcheck::show_scratch("", &["schema.sql"], &[BOOKS[0], BOOKS[1], LOAN].join(";"));
    let schema = sqlcheck::script("schema.sql");
    schema.require_done(&format!("step {step}"));
    let library = sqlcheck::open("");
    sqlcheck::execute(&library, schema);
    library
        .pragma_update(None, "foreign_keys", true)
        .expect("enabling foreign keys should succeed");
    let loan = (step == 2 || statement.contains("loans")).then_some(LOAN);
    for sql in BOOKS.into_iter().chain(loan) {
        if let Err(e) = library.execute(sql, []) {
            panic!("this statement is valid, but it was rejected:\n  {sql}\nSQLite says: {e}");
        }
    }
    library
}
