//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions = Questions::new(include_str!("shop.sql"), references::SQL_RANKING);

#[test]
fn salary_ranks() {
    QUESTIONS.check("salary_ranks", &[]);
}

#[test]
fn third_highest_salary() {
    QUESTIONS.check("third_highest_salary", &[]);
}

#[test]
fn recent_orders() {
    QUESTIONS.check("recent_orders", &[]);
}

#[test]
fn best_sellers() {
    QUESTIONS.check("best_sellers", &[]);
}

#[test]
fn median_salaries() {
    QUESTIONS.check("median_salaries", &[]);
}
