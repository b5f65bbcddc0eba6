//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("shop.sql"), references::SQL_WRITES_UPSERTS);

#[test]
fn add_missing_stock() {
    QUESTIONS.check("add_missing_stock", &[]);
}

#[test]
fn discount_unsold() {
    QUESTIONS.check("discount_unsold", &[]);
}

#[test]
fn reserve_three() {
    QUESTIONS.check(
        "reserve_three",
        &[
            "UPDATE stock SET quantity = 3",
            "UPDATE stock SET quantity = 2",
        ],
    );
}

#[test]
fn delete_duplicates() {
    QUESTIONS.check(
        "delete_duplicates",
        &["INSERT INTO subscribers VALUES (0, 'z_e@mail.example'), (9, 'a_n@mail.example')"],
    );
}

#[test]
fn receive_deliveries() {
    QUESTIONS.check("receive_deliveries", &[]);
}
