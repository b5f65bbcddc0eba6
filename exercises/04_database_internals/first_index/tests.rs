//! Runs three queries in SQLite with the indexes from `indexes.sql`, and checks how it finds the
//! rows.

use rusqlite::{Connection, StatementStatus};

const ORDERS: &str = include_str!("orders.sql");

/// The maximum number of SQLite virtual machine steps per query. With the right index, a query
/// takes 30 to 90.
const STEPS: i32 = 300;

const OF_A_CUSTOMER: &str = "SELECT id, day, cents FROM orders WHERE customer = ?";
const FROM_A_DAY_ON: &str = "SELECT id, cents FROM orders WHERE customer = ? AND day >= ?";
const NEWEST_OF_A_SHOP: &str =
    "SELECT id, day, cents FROM orders WHERE shop = ? ORDER BY day DESC LIMIT 10";

#[test]
fn orders_by_customer_use_an_index() {
    let database = indexed();
    fast(&database, OF_A_CUSTOMER, &[321], 12);
    fast(&database, OF_A_CUSTOMER, &[499], 12);
}

#[test]
fn orders_since_a_day_skip_earlier_rows() {
    let database = indexed();
    fast(&database, FROM_A_DAY_ON, &[17, 300], 3);
    fast(&database, FROM_A_DAY_ON, &[17, 450], 1);
}

#[test]
fn recent_orders_by_shop_need_no_sort() {
    fast(&indexed(), NEWEST_OF_A_SHOP, &[1], 10);
}

#[test]
fn recent_orders_are_fast_for_a_shop_that_closed_long_ago() {
    fast(&indexed(), NEWEST_OF_A_SHOP, &[3], 10);
}

#[test]
fn creates_at_most_three_indexes() {
    let names: Vec<String> = indexes(&indexed())
        .into_iter()
        .map(|(name, _)| name)
        .collect();
    assert!(
        names.len() <= 3,
        "at most 3 indexes are allowed, but there are {}: {}\nWhich of them can serve two queries?",
        names.len(),
        names.join(", ")
    );
}

#[test]
fn each_index_helps_one_of_the_queries() {
    for (name, sql) in indexes(&indexed()) {
        let alone = orders();
        alone
            .execute_batch(&sql)
            .expect("creating this index succeeded earlier");
        let queries = [OF_A_CUSTOMER, FROM_A_DAY_ON, NEWEST_OF_A_SHOP];
        let helps = |query: &&str| {
            let plan = plan(&alone, query);
            plan.iter().any(|step| step.contains("INDEX"))
        };
        assert!(
            queries.iter().any(helps),
            "no query uses the index {name}, even if it is the only one:\n{sql}"
        );
    }
}

#[test]
fn indexes_do_not_reject_valid_orders() {
    let sql = "INSERT INTO orders SELECT 5001, shop, customer, day, cents FROM orders WHERE id = 1";
    if let Err(e) = indexed().execute(sql, []) {
        panic!("a customer placed the same order twice on one day, and an index rejected it: {e}");
    }
}

// ---------------------------------------------------------------------------------------------
// Test helpers

/// Runs a query that should return the given number of rows, and counts its steps.
#[track_caller]
fn fast(database: &Connection, query: &str, values: &[i64], rows: usize) {
    let mut statement = database
        .prepare(query)
        .unwrap_or_else(|e| panic!("indexes.sql breaks this query:\n  {query}\nSQLite says: {e}"));
    let found = statement
        .query_map(rusqlite::params_from_iter(values), |_| Ok(()))
        .expect("the query runs")
        .count();
    assert_eq!(
        found, rows,
        "number of rows returned by this query (indexes.sql may only create indexes):\n{query}"
    );
    let steps = statement.get_status(StatementStatus::VmStep);
    let plan = plan(database, query);
    let sorts = plan.iter().any(|step| step.contains("ORDER BY"));
    assert!(
        steps <= STEPS && !sorts,
        "this query is slow:\n  {query}   with {values:?}\nit found {rows} rows in {steps} \
         steps, and the limit is {STEPS}\nquery plan: {}\n{}",
        plan.join("; "),
        in_words(&plan)
    );
}

fn in_words(plan: &[String]) -> &'static str {
    let says = |word: &str| plan.iter().any(|step| step.contains(word));
    if says("ORDER BY") {
        "USE TEMP B-TREE FOR ORDER BY means that SQLite reads and sorts all of the shop's rows, \
         only to keep ten.\nIf an index already had them in order, it could stop after ten."
    } else if says("SCAN") && says("INDEX") {
        "SCAN ... USING INDEX means that SQLite reads the index entry by entry, because the \
         matching entries are not adjacent in it."
    } else if says("SCAN") {
        "SCAN means a full table scan: SQLite reads every row, because no index helps this query."
    } else {
        "SEARCH means that SQLite used the index only for the columns in parentheses, and then \
         examined every row that matched them."
    }
}

fn plan(database: &Connection, query: &str) -> Vec<String> {
    let mut explain = database
        .prepare(&format!("EXPLAIN QUERY PLAN {query}"))
        .unwrap_or_else(|e| panic!("indexes.sql breaks this query:\n  {query}\nSQLite says: {e}"));
    let values = vec![0; explain.parameter_count()];
    let steps = explain.query_map(rusqlite::params_from_iter(values), |row| row.get("detail"));
    steps
        .and_then(Iterator::collect)
        .expect("the plan can be read")
}

/// Returns the name of each index and the statement that created it.
fn indexes(database: &Connection) -> Vec<(String, String)> {
    let mut statement = database
        .prepare("SELECT name, sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL ORDER BY name")
        .expect("the query is valid");
    let rows = statement.query_map([], |row| Ok((row.get(0)?, row.get(1)?)));
    rows.and_then(Iterator::collect)
        .expect("the indexes can be read")
}

fn orders() -> Connection {
    sqlcheck::open(ORDERS)
}

#[track_caller]
fn indexed() -> Connection {
    sqlcheck::show_scratch(ORDERS, &["indexes.sql"], "");
    let indexes = sqlcheck::script("indexes.sql");
    indexes.require_done("");
    let database = orders();
    sqlcheck::execute(&database, indexes);
    database
}
