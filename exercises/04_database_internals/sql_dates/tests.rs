//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions = Questions::new(include_str!("shop.sql"), references::SQL_DATES);

#[test]
fn february_orders() {
    QUESTIONS.check(
        "february_orders",
        &[
            "UPDATE orders SET ordered_at = '2024-02-01 00:00:00', shipped_at = NULL",
            "UPDATE orders SET ordered_at = '2024-02-29 23:59:59', shipped_at = NULL",
            "UPDATE orders SET ordered_at = '2024-01-31 23:59:59', shipped_at = NULL",
            "UPDATE orders SET ordered_at = '2025-02-10 12:00:00', shipped_at = NULL",
        ],
    );
}

#[test]
fn monthly_revenue() {
    QUESTIONS.check("monthly_revenue", &[]);
}

#[test]
fn late_shipments() {
    QUESTIONS.check("late_shipments", &["UPDATE orders SET shipped_at = datetime(ordered_at, '+48 hours', (id - 12) || ' seconds')", "UPDATE orders SET shipped_at = datetime(ordered_at, (40 + id) || ' hours')"]);
}

#[test]
fn next_day_retention() {
    QUESTIONS.check("next_day_retention", &[]);
}
