//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("shop.sql"), references::SQL_RUNNING_TOTALS);

#[test]
fn running_spend() {
    QUESTIONS.check("running_spend", &[]);
}

#[test]
fn days_between_orders() {
    QUESTIONS.check("days_between_orders", &[]);
}

#[test]
fn moving_average() {
    QUESTIONS.check("moving_average", &[]);
}

#[test]
fn monthly_growth() {
    QUESTIONS.check(
        "monthly_growth",
        &["UPDATE orders SET ordered_at = '2024-03-31 12:00:00', status = 'paid' WHERE id = 15"],
    );
}
