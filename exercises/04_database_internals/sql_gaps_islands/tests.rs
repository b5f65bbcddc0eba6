//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("shop.sql"), references::SQL_GAPS_ISLANDS);

#[test]
fn missing_order_ids() {
    QUESTIONS.check("missing_order_ids", &[]);
}

#[test]
fn longest_streaks() {
    QUESTIONS.check("longest_streaks", &[]);
}

#[test]
fn sessions() {
    QUESTIONS.check(
        "sessions",
        &[
            "UPDATE visits SET visited_at = datetime('2024-01-01', (id * 1800) || ' seconds')",
            "UPDATE visits SET visited_at = datetime('2024-01-01', (id * 1801) || ' seconds')",
        ],
    );
}

#[test]
fn sale_periods() {
    QUESTIONS.check(
        "sale_periods",
        &["INSERT INTO promotions VALUES (4, 1, '2024-02-01', '2024-03-31')"],
    );
}
