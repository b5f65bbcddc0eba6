//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions = Questions::new(include_str!("shop.sql"), references::SQL_SELF_JOINS);

#[test]
fn managers() {
    QUESTIONS.check("managers", &[]);
}

#[test]
fn above_manager() {
    QUESTIONS.check("above_manager", &[]);
}

#[test]
fn bought_together() {
    QUESTIONS.check("bought_together", &[]);
}

#[test]
fn promotion_conflicts() {
    QUESTIONS.check("promotion_conflicts", &[]);
}
