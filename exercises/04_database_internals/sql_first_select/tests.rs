//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("shop.sql"), references::SQL_FIRST_SELECT);

#[test]
fn budget_products() {
    QUESTIONS.check(
        "budget_products",
        &["UPDATE products SET name = 'Mug', price = 500"],
    );
}

#[test]
fn known_countries() {
    QUESTIONS.check("known_countries", &[]);
}

#[test]
fn customs_check() {
    QUESTIONS.check("customs_check", &[]);
}

#[test]
fn unshipped_orders() {
    QUESTIONS.check("unshipped_orders", &[]);
}

#[test]
fn second_page() {
    QUESTIONS.check("second_page", &[]);
}
