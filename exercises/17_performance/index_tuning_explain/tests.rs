//! Runs `tuning.sql` in SQLite, and compares its queries with the original ones.

use learner_files::Sql;
use rusqlite::{Connection, ToSql, types::Value};
use sqlcheck::Rows;
use std::sync::{LazyLock, Mutex, PoisonError};

const ORDERS: &str = include_str!("orders.sql");

#[track_caller]
fn same<T: PartialEq + std::fmt::Debug>(what: &str, expected: T, got: T) {
    assert!(
        expected == got,
        "{what}: expected {expected:?}, got {got:?}"
    );
}

#[track_caller]
fn within(what: &str, most: u64, got: u64) {
    assert!(got <= most, "{what}: expected at most {most}, got {got}");
}

const ORIGINAL: [&str; 6] = [
    "SELECT sum(cents) FROM orders WHERE created >= :day AND customer = :customer",
    "SELECT id FROM orders WHERE customer = :customer ORDER BY created DESC, id DESC LIMIT 5",
    "SELECT count(*) FROM orders WHERE date(created) = :day",
    "SELECT id FROM orders ORDER BY created, id LIMIT 10 OFFSET :seen",
    "SELECT id, cents FROM orders WHERE status = 'failed' ORDER BY id",
    "SELECT count(*) FROM orders WHERE coupon LIKE :prefix || '%'",
];

#[test]
fn query_1_uses_range_scan_on_covering_index() {
    for (customer, day) in [(101, "2025-02-01"), (7, "2025-09-05"), (1, "2025-01-01")] {
        let plan = check(
            1,
            &format!("customer {customer} from {day}"),
            &[(":customer", &customer), (":day", &day)],
        );
        assert!(
            plan.contains("COVERING INDEX"),
            "query 1: expected a COVERING INDEX, got `{plan}`"
        );
    }
}

#[test]
fn query_2_does_not_sort() {
    for customer in [7, 101, 1, 2] {
        check(
            2,
            &format!("customer {customer}"),
            &[(":customer", &customer)],
        );
    }
}

#[test]
fn query_3_reads_only_its_day() {
    for day in ["2025-01-31", "2025-09-07", "2024-12-31"] {
        check(3, day, &[(":day", &day)]);
    }
}

#[test]
fn query_4_finds_late_pages_as_cheaply_as_early_ones() {
    for seen in [10, 20, 5000, 5010, 9995, 10_000, 10_005] {
        let sql = "SELECT created, id FROM orders ORDER BY created, id LIMIT 1 OFFSET :seen - 1";
        let last = &run(sql, &[(":seen", &seen)]).values[0];
        check(
            4,
            &format!("the page after {seen} rows"),
            &[
                (":seen", &seen),
                (":last_created", &last[0]),
                (":last_id", &last[1]),
            ],
        );
    }
}

#[test]
fn query_5_uses_a_partial_index() {
    let plan = check(5, "failed orders", &[]);
    let partial = texts(
        "SELECT name FROM pragma_index_list('orders') WHERE partial",
        &[],
    );
    assert!(
        partial
            .iter()
            .any(|name| format!("{plan} ").contains(&format!("INDEX {name} "))),
        "query 5: expected a partial index, got `{plan}`"
    );
}

#[test]
fn query_6_reads_only_its_prefix() {
    for prefix in ["AB", "BA", "MZ", "ZZ", "CAX", "CAX2", "99"] {
        check(6, prefix, &[(":prefix", &prefix)]);
    }
}

#[test]
fn adds_only_up_to_four_non_unique_indexes() {
    let indexes = "SELECT name FROM pragma_index_list('orders')";
    let got = texts(indexes, &[]).len();
    assert!((1..=4).contains(&got), "expected 1 to 4 indexes, got {got}");
    same(
        "UNIQUE indexes",
        vec![],
        texts(&format!("{indexes} WHERE [unique]"), &[]),
    );
    let others =
        "SELECT name FROM (SELECT * FROM sqlite_schema UNION SELECT * FROM sqlite_temp_schema)
        WHERE type != 'index' AND name != 'orders' AND name NOT LIKE 'sqlite%'";
    same("new tables, views and triggers", vec![], texts(others, &[]));
    same(
        "columns",
        6,
        texts("SELECT name FROM pragma_table_xinfo('orders')", &[]).len(),
    );
    same("changed rows", 0, tuned().changed);
}

type Parameters<'a> = &'a [(&'a str, &'a dyn ToSql)];

struct Tuned {
    db: Mutex<Connection>,
    queries: Vec<Sql>,
    changed: u64,
}

fn load() -> Result<Tuned, Box<dyn std::error::Error + Send + Sync>> {
    let db = sqlcheck::open(ORDERS);
    // Change which orders failed, so that a hard-coded list of IDs won't pass.
    db.execute_batch("UPDATE orders SET status = 'failed' WHERE id IN (1, 9999)")?;
    db.execute_batch("UPDATE orders SET status = 'open' WHERE id = 2")?;
    // Edge cases: long coupons, equal and negative prices, and a look-alike status.
    db.execute_batch(
        "INSERT INTO orders VALUES
            (10001, 101, '2025-02-01 00:00:00', 'failed_once', 'ABZZZZZZZZZZZZZZZZZZZZ9', -5),
            (10002, 101, '2025-02-01 00:00:00', 'Failed', 'ABZZZZZZZZZZZZZZZZZZZZ9', -5),
            (10003, 101, '9999-12-31 23:59:59', 'failed', '990', 0),
            (10004, 2, '2025-01-31 23:59:59', 'failed', '99', NULL),
            (10005, 101, '9999-01-01 00:00:00', 'open', '9A', 1)",
    )?;
    let before = db.total_changes();
    let mut queries = Vec::new();
    for sql in sqlcheck::script("tuning.sql").statements() {
        let mut statement = sqlcheck::prepare(&db, sql)?;
        if statement.column_count() == 0 || !statement.readonly() {
            Rows::fetch(&mut statement).map_err(|error| sqlcheck::explain(sql, &error))?;
        } else if statement.is_explain() == 0 {
            queries.push(sql);
        }
    }
    let changed = db.total_changes() - before;
    db.execute_batch("ANALYZE")?;
    Ok(Tuned {
        db: Mutex::new(db),
        queries,
        changed,
    })
}

fn tuned() -> &'static Tuned {
    static TUNED: LazyLock<Result<Tuned, String>> =
        LazyLock::new(|| load().map_err(|error| error.to_string()));
    sqlcheck::show_scratch(ORDERS, &["tuning.sql"], "ANALYZE");
    TUNED.as_ref().unwrap_or_else(|error| panic!("{error}"))
}

fn run(sql: &str, parameters: Parameters) -> Rows {
    try_run(sql, parameters).unwrap_or_else(|error| panic!("{sql}: {error}"))
}

fn try_run(sql: &str, parameters: Parameters) -> rusqlite::Result<Rows> {
    let db = tuned().db.lock().unwrap_or_else(PoisonError::into_inner);
    let mut query = db.prepare(sql)?;
    bind(&mut query, parameters)?;
    Rows::fetch(&mut query)
}

fn bind(query: &mut rusqlite::Statement, parameters: Parameters) -> rusqlite::Result<()> {
    for i in 1..=query.parameter_count() {
        let name = query.parameter_name(i).unwrap_or("?");
        let Some((_, value)) = parameters.iter().find(|p| p.0 == name) else {
            panic!("the application doesn't bind {name} for this query")
        };
        query.raw_bind_parameter(i, value)?;
    }
    Ok(())
}

fn texts(sql: &str, parameters: Parameters) -> Vec<String> {
    run(sql, parameters)
        .values
        .into_iter()
        .flatten()
        .filter_map(|value| match value {
            Value::Text(text) => Some(text),
            _ => None,
        })
        .collect()
}

/// Returns the plan.
fn check(number: usize, case: &str, parameters: Parameters) -> String {
    let count = tuned().queries.len();
    assert!(
        count == 6,
        "expected 6 queries in tuning.sql, got {count}. Any others belong at the end of the file, \
         below a `-- name: scratch` line."
    );
    let query = tuned().queries[number - 1];
    let rows = try_run(query.text, parameters)
        .unwrap_or_else(|error| panic!("{}", sqlcheck::explain(query, &error)));
    let (sql, steps) = (query.text, rows.steps as u64);
    let what = format!("query {number} for {case}");
    let expected = run(ORIGINAL[number - 1], parameters);
    assert!(
        expected.values == rows.values,
        "{what} returns the wrong result:\n{}",
        expected.versus(rows)
    );
    if ORIGINAL[number - 1].contains("ORDER BY") {
        let db = tuned().db.lock().unwrap_or_else(PoisonError::into_inner);
        sqlcheck::require_order(&db, &what, query, |it| bind(it, parameters));
    }
    let plan = texts(&format!("EXPLAIN QUERY PLAN {sql}"), parameters).join(" / ");
    within(
        &format!("steps of {what}, with the plan `{plan}`"),
        600,
        steps,
    );
    assert!(
        !plan.contains("TEMP B-TREE"),
        "{what}: expected no sorting, got `{plan}`"
    );
    plan
}
