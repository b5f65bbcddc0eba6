//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("shop.sql"), references::SQL_SUBQUERIES_SETS);

#[test]
fn above_average() {
    QUESTIONS.check(
        "above_average",
        &[
            "UPDATE products SET price = 1000 + id / 3",
            "UPDATE products SET category_id = 4, price = iif(id < 4, 100, 600 * id - 2000)",
        ],
    );
}

#[test]
fn mailing_list() {
    QUESTIONS.check("mailing_list", &[]);
}

#[test]
fn window_shoppers() {
    QUESTIONS.check("window_shoppers", &[]);
}

#[test]
fn customer_totals() {
    QUESTIONS.check("customer_totals", &[]);
}

#[test]
fn collectors() {
    QUESTIONS.check(
        "collectors",
        &["UPDATE products SET name = 'Mug', category_id = 4"],
    );
}
