//! Runs three queries in SQLite, with the indexes of `indexes.sql`, and looks how it finds the rows.

use rusqlite::{Connection, StatementStatus};

const ORDERS: &str = include_str!("orders.sql");
const INDEXES: &str = include_str!("indexes.sql");

/// Steps of SQLite's virtual machine that a query may take. With the right index they are 30 to 90.
const STEPS: i32 = 300;

const OF_A_CUSTOMER: &str = "SELECT id, day, cents FROM orders WHERE customer = ?";
const FROM_A_DAY_ON: &str = "SELECT id, cents FROM orders WHERE customer = ? AND day >= ?";
const NEWEST_OF_A_SHOP: &str =
    "SELECT id, day, cents FROM orders WHERE shop = ? ORDER BY day DESC LIMIT 10";

#[test]
fn the_orders_of_a_customer_are_found_by_an_index() {
    let database = indexed();
    fast(&database, OF_A_CUSTOMER, &[321], 12);
    fast(&database, OF_A_CUSTOMER, &[499], 12);
}

#[test]
fn the_orders_of_a_customer_from_a_day_on_are_found_without_the_earlier_ones() {
    let database = indexed();
    fast(&database, FROM_A_DAY_ON, &[17, 300], 3);
    fast(&database, FROM_A_DAY_ON, &[17, 450], 1);
}

#[test]
fn the_newest_orders_of_a_shop_are_found_without_sorting() {
    fast(&indexed(), NEWEST_OF_A_SHOP, &[1], 10);
}

#[test]
fn the_newest_orders_of_a_shop_are_found_even_if_it_closed_long_ago() {
    fast(&indexed(), NEWEST_OF_A_SHOP, &[3], 10);
}

#[test]
fn three_indexes_are_enough() {
    let names: Vec<String> = indexes(&indexed())
        .into_iter()
        .map(|(name, _)| name)
        .collect();
    assert!(
        names.len() <= 3,
        "there may be 3 indexes, and there are {}: {}\nWhich of them serves two queries?",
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
            .expect("the index could be made before");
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
fn the_table_takes_the_same_orders_as_before() {
    let sql = "INSERT INTO orders SELECT 5001, shop, customer, day, cents FROM orders WHERE id = 1";
    if let Err(e) = indexed().execute(sql, []) {
        panic!("a customer orders the same twice on one day, and an index refuses it: {e}");
    }
}

// ---------------------------------------------------------------------------------------------
// Judging

/// Runs a query that finds so many rows, and counts its steps.
#[track_caller]
fn fast(database: &Connection, query: &str, values: &[i64], rows: usize) {
    let mut statement = database.prepare(query).expect("the query is valid");
    let found = statement
        .query_map(rusqlite::params_from_iter(values), |_| Ok(()))
        .expect("the query runs")
        .count();
    assert_eq!(
        found, rows,
        "the number of rows that this query finds; indexes.sql may only make indexes:\n{query}"
    );
    let steps = statement.get_status(StatementStatus::VmStep);
    let plan = plan(database, query);
    let sorts = plan.iter().any(|step| step.contains("ORDER BY"));
    assert!(
        steps <= STEPS && !sorts,
        "this query is slow:\n  {query}   with {values:?}\nit found {rows} rows in {steps} steps, and may take {STEPS}\nthe query plan: {}\n{}",
        plan.join("; "),
        in_words(&plan)
    );
}

fn in_words(plan: &[String]) -> &'static str {
    let says = |word: &str| plan.iter().any(|step| step.contains(word));
    if says("ORDER BY") {
        "USE TEMP B-TREE FOR ORDER BY means: it reads all rows of the shop and sorts them, to keep only ten.\nIn an index in which they are sorted already, it could stop after ten."
    } else if says("SCAN") && says("INDEX") {
        "SCAN ... USING INDEX means: it goes through the index entry by entry, because what it looks for is not side by side there."
    } else if says("SCAN") {
        "SCAN means: it looks at every row of the table. No index helps this query."
    } else {
        "SEARCH means: it used the index for the columns in brackets only, and looked through all rows that these leave over."
    }
}

fn plan(database: &Connection, query: &str) -> Vec<String> {
    let mut explain = database
        .prepare(&format!("EXPLAIN QUERY PLAN {query}"))
        .expect("the query is valid");
    let values = vec![0; explain.parameter_count()];
    let steps = explain.query_map(rusqlite::params_from_iter(values), |row| row.get("detail"));
    steps
        .and_then(Iterator::collect)
        .expect("the plan can be read")
}

/// The name of each index, and the statement that made it.
fn indexes(database: &Connection) -> Vec<(String, String)> {
    let mut statement = database
        .prepare("SELECT name, sql FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL ORDER BY name")
        .expect("the query is valid");
    let rows = statement.query_map([], |row| Ok((row.get(0)?, row.get(1)?)));
    rows.and_then(Iterator::collect)
        .expect("the indexes can be read")
}

fn orders() -> Connection {
    let database = Connection::open_in_memory().expect("SQLite opens a database in memory");
    database
        .execute_batch(ORDERS)
        .expect("orders.sql is as it was given");
    database
}

fn indexed() -> Connection {
    let todo = |line: &str| line.trim().starts_with("-- TODO");
    assert!(
        !INDEXES.lines().any(todo),
        "not yet implemented: the indexes (indexes.sql; delete the TODO line when they are written)"
    );
    let database = orders();
    if let Err(e) = database.execute_batch(INDEXES) {
        panic!("SQLite could not run indexes.sql: {e}");
    }
    database
}
