//! Compares the queries in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("schema.sql"), references::SQL_NULL_TRAPS);

#[test]
fn idle_customers_are_those_without_an_order() {
    check(
        "idle_customers",
        "(1, NULL), (2, NULL), (3, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00'), (11, 3, 'open', '2024-03-01 12:00:00')",
    );
}

#[test]
fn customer_with_an_order_of_any_status_is_not_idle() {
    check(
        "idle_customers",
        "(1, NULL), (2, NULL), (3, NULL)",
        "(10, 1, 'refunded', '2024-03-01 12:00:00'), (11, 2, NULL, NULL)",
    );
    check(
        "idle_customers",
        "(0, NULL), (-1, NULL)",
        "(0, 0, NULL, NULL), (-1, -1, NULL, NULL)",
    );
}

#[test]
fn guest_order_does_not_hide_idle_customers() {
    check(
        "idle_customers",
        "(1, NULL), (2, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00'), (11, NULL, 'paid', '2024-03-01 12:00:00')",
    );
    check(
        "idle_customers",
        "(0, NULL), (-1, NULL)",
        "(10, NULL, 'paid', '2024-03-01 12:00:00')",
    );
    check("idle_customers", "(1, NULL)", "");
}

#[test]
fn only_paid_orders_are_counted() {
    check(
        "order_counts",
        "(1, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00'), (11, 1, 'open', '2024-03-01 12:00:00'),
         (12, 1, NULL, '2024-03-01 12:00:00'), (13, 1, 'paid', NULL),
         (14, 1, 'refunded', '2024-03-01 12:00:00')",
    );
}

#[test]
fn every_customer_is_counted_exactly_once() {
    check(
        "order_counts",
        "(1, NULL), (2, NULL), (3, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00'), (11, 1, 'open', '2024-03-01 12:00:00'),
         (12, 2, 'open', '2024-03-01 12:00:00')",
    );
}

#[test]
fn customer_without_orders_has_count_zero() {
    check(
        "order_counts",
        "(1, NULL), (2, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00')",
    );
    check(
        "order_counts",
        "(0, NULL), (-1, NULL)",
        "(10, NULL, 'paid', '2024-03-01 12:00:00')",
    );
    check("order_counts", "(1, NULL)", "");
}

#[test]
fn customer_with_only_unpaid_orders_has_count_zero() {
    check(
        "order_counts",
        "(1, NULL)",
        "(10, 1, 'open', '2024-03-01 12:00:00'), (11, 1, NULL, '2024-03-01 12:00:00')",
    );
}

#[test]
fn customers_with_the_same_name_are_counted_separately() {
    check(
        "order_counts",
        "(1, 'Ada'), (2, 'Ada'), (3, NULL), (4, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00'), (11, 2, 'paid', '2024-03-01 12:00:00'),
         (12, 3, 'paid', '2024-03-01 12:00:00'), (13, 4, 'paid', '2024-03-01 12:00:00')",
    );
}

#[test]
fn the_latest_order_is_the_newest_not_the_highest_id() {
    check(
        "latest_order",
        "(1, NULL), (2, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00'), (11, 1, 'paid', '2024-03-01 06:00:00'),
         (12, 2, NULL, '2024-03-01 06:00:00')",
    );
    check(
        "latest_order",
        "(1, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:01'), (11, 1, 'paid', '2024-03-01 12:00:00')",
    );
    check(
        "latest_order",
        "(1, NULL)",
        "(10, 1, NULL, '2024-03-02 01:00:00'), (1<<60, 1, NULL, '2024-03-01 12:00:00')",
    );
    check(
        "latest_order",
        "(1, NULL)",
        "(10, 1, NULL, '9999-01-01 00:00:00'), (1<<60, 1, NULL, '2024-03-01 12:00:00')",
    );
}

#[test]
fn each_customer_with_an_order_appears_exactly_once() {
    check(
        "latest_order",
        "(1, NULL), (2, NULL), (3, NULL)",
        "(10, 1, 'paid', '2024-03-01 12:00:00'), (11, 1, 'open', '2024-03-01 12:00:00'),
         (12, 2, 'paid', '2024-03-01 06:00:00')",
    );
}

#[test]
fn timestamp_ties_are_broken_by_highest_id() {
    check(
        "latest_order",
        "(1, NULL)",
        "(10, 1, 'open', '2024-03-01 12:00:00'), (12, 1, 'open', '2024-03-01 12:00:00'),
         (11, 1, 'open', '2024-03-01 12:00:00')",
    );
    check(
        "latest_order",
        "(1, NULL)",
        "(9, 1, NULL, '2024-03-01 12:00:00'), (10, 1, NULL, '2024-03-01 12:00:00')",
    );
}

#[test]
fn an_undated_order_is_older_than_a_dated_one() {
    check(
        "latest_order",
        "(1, NULL), (2, NULL)",
        "(10, 1, 'paid', '2024-03-01 06:00:00'), (11, 1, 'paid', NULL),
         (12, 2, 'paid', NULL), (13, 2, 'paid', NULL)",
    );
    check(
        "latest_order",
        "(1, NULL), (2, NULL)",
        "(10, 1, 'paid', '1969-12-31 23:59:59'), (11, 1, 'paid', NULL),
         (12, 2, 'paid', '0001-01-01 00:00:00'), (13, 2, 'paid', NULL)",
    );
}

#[test]
fn latest_order_ignores_guest_orders() {
    check(
        "latest_order",
        "(1, NULL)",
        "(10, 1, 'paid', '2024-03-01 06:00:00'), (11, NULL, 'paid', '2024-03-01 12:00:00')",
    );
    check(
        "latest_order",
        "(0, NULL), (-1, NULL)",
        "(10, NULL, 'paid', '2024-03-01 12:00:00'), (0, 0, NULL, '2024-03-01 06:00:00'),
         (-1, -1, NULL, NULL)",
    );
}

#[test]
fn idle_customers_match_the_model() {
    QUESTIONS.check("idle_customers", &[]);
}

#[test]
fn order_counts_match_the_model() {
    QUESTIONS.check("order_counts", &[]);
}

#[test]
fn latest_orders_match_the_model() {
    QUESTIONS.check("latest_order", &[]);
}

/// Checks a query on a database that has only these rows.
#[track_caller]
fn check(name: &str, customers: &str, orders: &str) {
    let mut script = format!(
        "DELETE FROM orders; DELETE FROM customers; INSERT INTO customers VALUES {customers};"
    );
    if !orders.is_empty() {
        script += &format!("INSERT INTO orders VALUES {orders}");
    }
    QUESTIONS.check_case(name, &script);
}
