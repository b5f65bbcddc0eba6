//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions =
    Questions::new(include_str!("shop.sql"), references::SQL_RECURSIVE_CTES);

#[test]
fn daily_orders() {
    QUESTIONS.check(
        "daily_orders",
        &["UPDATE orders SET ordered_at = '2023-02-27 08:00:00'"],
    );
}

#[test]
fn breadcrumbs() {
    QUESTIONS.check(
        "breadcrumbs",
        &[
            "WITH n (i) AS (SELECT 5 UNION SELECT i + 1 FROM n WHERE i < 26)
             INSERT INTO categories SELECT i, 'A', i - 1 FROM n",
        ],
    );
}

#[test]
fn team_sizes() {
    QUESTIONS.check(
        "team_sizes",
        &[
            "WITH n (i) AS (SELECT 6 UNION SELECT i + 1 FROM n WHERE i < 28)
             INSERT INTO employees SELECT i, 'Ann', 'IT', 900, i - 1 FROM n",
        ],
    );
}

#[test]
fn reachable_products() {
    QUESTIONS.check(
        "reachable_products",
        &[
            "INSERT INTO suggestions VALUES (3, 2), (3, 3), (1, 3)",
            "WITH n (i) AS (SELECT 6 UNION SELECT i + 1 FROM n WHERE i < 60)
             INSERT INTO products SELECT i, 'Pen', NULL, 1, NULL FROM n;
             INSERT INTO suggestions SELECT id, id - 1 FROM products WHERE id > 5
             UNION SELECT 3, 60",
        ],
    );
}
