//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions = Questions::new(include_str!("shop.sql"), references::SQL_HAVING_CASE);

#[test]
fn paid_summary() {
    QUESTIONS.check("paid_summary", &[]);
}

#[test]
fn loyal_customers() {
    QUESTIONS.check(
        "loyal_customers",
        &[
            "UPDATE orders SET total = 2500",
            "UPDATE orders SET total = 2500 + id % 2",
        ],
    );
}

#[test]
fn price_bands() {
    QUESTIONS.check("price_bands", &[]);
}

#[test]
fn status_pivot() {
    QUESTIONS.check("status_pivot", &[]);
}

#[test]
fn refund_rates() {
    QUESTIONS.check("refund_rates", &[]);
}
