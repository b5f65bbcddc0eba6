//! Compares the answers in `queries.sql` with reference queries in SQLite.

use sqlcheck::{Questions, references};

static QUESTIONS: Questions = Questions::new(include_str!("shop.sql"), references::SQL_JOIN_PLANS);

/// Grows the sample to the size in the problem statement. Two customers live in Japan.
const LARGE: &str = "
    CREATE TEMP TABLE n AS
        WITH c (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i < 1994) SELECT i FROM c;
    INSERT INTO customers SELECT i, 'Ann', 'a@b.example', iif(i % 20 = 7, 'JP', 'C' || (i % 20))
        FROM n WHERE i BETWEEN 5 AND 40;
    INSERT INTO products SELECT i, 'Pen', 4, 250, NULL FROM n WHERE i BETWEEN 6 AND 200;
    INSERT INTO orders SELECT 3000 - i, 1 + i % 40, 'paid', 5000 * (i % 3),
        datetime('2024-03-01', (i - 1886) || ' hours'), NULL FROM n;
    INSERT INTO order_items SELECT 3000 - i, 1 + i % 200, 1, 250 FROM n;
    INSERT INTO order_items SELECT 3000 - i, 1 + (i + 7) % 200, 1, 250 FROM n;
";

#[test]
fn product_buyers() {
    QUESTIONS.check_plan("product_buyers", LARGE, 1, 1500);
}

#[test]
fn japanese_orders() {
    QUESTIONS.check_plan("japanese_orders", LARGE, 2, 250);
}

#[test]
fn largest_orders() {
    QUESTIONS.check_plan("largest_orders", LARGE, 1, 500);
}

#[test]
fn last_orders() {
    QUESTIONS.check_plan("last_orders", LARGE, 1, 3000);
}
