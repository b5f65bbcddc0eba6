#[path = "test_db.rs"]
mod test_db;

use super::{SCHEMA, by_email, indexes, latest_for_customer, oldest_pending, placed_on_day};
use postgres::{
    Row,
    types::{FromSql, ToSql, Type},
};
use serde_json::Value;
use std::{
    error::Error,
    time::{Duration, UNIX_EPOCH},
};
use test_db::{TestDb, describe, same};

/// `n` is an order's position in time. There are 20 orders a day from 2024-01-01, placed in pairs.
/// The rows are shuffled, so that storage order doesn't break ties by ID.
/// `ANALYZE` reads every row of a table this small, so the statistics are always the same.
const ORDERS: &str = "
    INSERT INTO orders
    SELECT id,
           CASE WHEN n BETWEEN 3000 AND 5999 THEN 0 ELSE 1 + n / 10 END,
           CASE WHEN n < 5000 THEN 'Buyer_' ELSE 'buyer_' END || n % 2500 || '@example.com',
           CASE WHEN n >= 9900 THEN 'pending' ELSE 'shipped' END,
           timestamptz '2024-01-01' + n / 2 * interval '144 minutes'
    FROM (SELECT id, id * 7919 % 10000 AS n FROM generate_series(1, 10000) id) numbered
    ORDER BY md5(id::text);";

// The original queries.
const LATEST: &str =
    "SELECT id FROM orders WHERE customer_id = $1 ORDER BY created_at DESC, id DESC LIMIT 10";
const BY_EMAIL: &str = "SELECT id FROM orders WHERE lower(email) = lower($1) ORDER BY id";
const ON_DAY: &str = "SELECT id FROM orders WHERE date_trunc('day', created_at) = $1 ORDER BY id";
const PENDING: &str =
    "SELECT id FROM orders WHERE status = 'pending' ORDER BY created_at, id LIMIT 10";

#[test]
fn latest_orders_are_cheap_for_small_and_large_customers() {
    let db = shop(ORDERS);
    for (customer, orders) in [(7_i64, 10), (0, 3000), (5000, 0), (500, 0), (1000, 10)] {
        let what = format!("latest_for_customer({customer}), who has {orders} orders");
        check(
            &db,
            &what,
            latest_for_customer(),
            LATEST,
            &[(&customer, Type::INT8)],
        );
    }
}

#[test]
fn email_lookup_is_cheap_and_ignores_case() {
    let db = shop(ORDERS);
    for email in [
        "buyer_42@example.com",
        "BUYER_7@Example.com",
        "buyer_4_@example.com",
    ] {
        check(
            &db,
            &format!("by_email({email:?})"),
            by_email(),
            BY_EMAIL,
            &[(&email, Type::TEXT)],
        );
    }
}

#[test]
fn one_day_is_cheap_and_ends_before_midnight() {
    let last_moment =
        "INSERT INTO orders VALUES (0, 1, '', 'shipped', '2024-01-01 23:59:59.999999')";
    let db = shop(&format!("{ORDERS} {last_moment}"));
    for (date, unix_day) in [
        ("2024-01-01", 19_723),
        ("2024-09-07", 19_973),
        ("2025-05-14", 20_222),
    ] {
        let midnight = UNIX_EPOCH + Duration::from_secs(unix_day * 86_400);
        check(
            &db,
            &format!("placed_on_day({date})"),
            placed_on_day(),
            ON_DAY,
            &[(&midnight, Type::TIMESTAMPTZ)],
        );
    }
}

#[test]
fn pending_orders_are_cheap_and_use_a_small_index() {
    let db = shop(ORDERS);
    let plan = check(&db, "oldest_pending()", oldest_pending(), PENDING, &[]);
    let used = nodes(&plan)
        .into_iter()
        .filter_map(|node| node["Index Name"].as_str());
    let bytes: i64 = used
        .map(|index| db.value::<i64>(&format!("SELECT pg_relation_size('\"{index}\"')")))
        .sum();
    assert!(
        bytes <= 32 * 1024,
        "only 100 orders are pending, but oldest_pending() uses more than 32 kB of indexes"
    );
}

#[test]
fn at_most_four_indexes_are_created() {
    let count: i64 = shop("").value(
        "SELECT count(*) FROM pg_index WHERE indrelid = 'orders'::regclass AND NOT indisprimary",
    );
    assert!(count <= 4, "expected at most 4 new indexes, got {count}");
}

#[test]
fn results_match_the_originals_on_other_data() {
    let db = shop("");
    // These 300 orders have many ties, more statuses, similar addresses and times around midnight.
    db.run(
        "INSERT INTO orders
         SELECT id * 37 % 307, id % 2 * 5000000000,
                (ARRAY['a@example.com', 'A@Example.COM', 'a@example.com.au', ' a@example.com',
                       'a_b@example.com', 'a.b@example.com', 'a@example.org'])[1 + id % 7],
                (ARRAY['pending', 'shipped', 'canceled', 'pending_refund', 'Pending'])[1 + id % 5],
                timestamptz '2020-02-29' + id % 3 * interval '1 day' - id % 11 / 8 * interval '1 us'
         FROM generate_series(1, 300) id;
         ANALYZE orders",
    );
    let mut client = db.connect();
    // Without index scans, only ORDER BY can put the rows in order.
    for enabled in ["on", "off"] {
        client
            .batch_execute(&format!("SET enable_indexscan = {enabled}"))
            .unwrap();
        let mut compare = |what: String, sql: &str, original: &str, params: Params| {
            let [got, expected] = [sql, original].map(|sql| {
                let rows = client.query_typed(sql, params);
                let rows = rows.unwrap_or_else(|error| panic!("{what}: {}", describe(error)));
                rows.iter().map(|row| row.get(0)).collect::<Vec<i64>>()
            });
            let what = format!("{what} on a table with different data");
            same(
                &format!("number of rows for {what}"),
                got.len(),
                expected.len(),
            );
            for (position, (got, expected)) in (1..).zip(got.into_iter().zip(expected)) {
                same(&format!("ID number {position} for {what}"), got, expected);
            }
        };
        for customer in [0, 5_000_000_000_i64] {
            compare(
                format!("latest_for_customer({customer})"),
                latest_for_customer(),
                LATEST,
                &[(&customer, Type::INT8)],
            );
        }
        for email in ["A@example.com", "a_b@example.com", "%", ""] {
            compare(
                format!("by_email({email:?})"),
                by_email(),
                BY_EMAIL,
                &[(&email, Type::TEXT)],
            );
        }
        for (date, unix_day) in [
            ("2020-02-28", 18_320),
            ("2020-02-29", 18_321),
            ("2020-04-01", 18_353),
        ] {
            let midnight = UNIX_EPOCH + Duration::from_secs(unix_day * 86_400);
            compare(
                format!("placed_on_day({date})"),
                placed_on_day(),
                ON_DAY,
                &[(&midnight, Type::TIMESTAMPTZ)],
            );
        }
        compare("oldest_pending()".into(), oldest_pending(), PENDING, &[]);
    }
    db.release(client);
}

type Params<'a> = &'a [(&'a (dyn ToSql + Sync), Type)];

struct Json(Value);

impl FromSql<'_> for Json {
    fn from_sql(_: &Type, raw: &[u8]) -> Result<Self, Box<dyn Error + Sync + Send>> {
        Ok(Self(serde_json::from_slice(raw)?))
    }

    fn accepts(ty: &Type) -> bool {
        *ty == Type::JSON
    }
}

fn shop(rows: &str) -> TestDb {
    let indexes = indexes();
    let db = TestDb::new(&format!("{SCHEMA} {rows}"));
    if let Err(error) = db.call(|client| client.batch_execute(indexes)) {
        panic!("creating your indexes failed: {error}");
    }
    db.run("ANALYZE orders");
    db
}

/// Returns a plan node and all of its descendants.
fn nodes(node: &Value) -> Vec<&Value> {
    let children = node["Plans"].as_array().into_iter().flatten();
    [node].into_iter().chain(children.flat_map(nodes)).collect()
}

/// Checks the result and the budgets of a query, and returns its plan.
fn check(db: &TestDb, what: &str, sql: &str, original: &str, params: Params) -> Value {
    let mut client = db.connect();
    let mut query = |sql: &str| {
        let rows = client.query_typed(sql, params);
        rows.unwrap_or_else(|error| panic!("{what}: {}", describe(error)))
    };
    let ids = |rows: Vec<Row>| rows.iter().map(|row| row.get(0)).collect::<Vec<i64>>();
    same(
        &format!("IDs for {what}"),
        ids(query(sql)),
        ids(query(original)),
    );

    let Json(explained) =
        query(&format!("EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {sql}"))[0].get(0);
    let plan = &explained[0]["Plan"];
    let number = |node: &Value, key: &str| node[key].as_f64().unwrap_or(0.0);
    // Row counts are averages per loop. A node's buffer counts include those of its children.
    let scanned: f64 = nodes(plan)
        .into_iter()
        .filter(|node| node["Relation Name"].is_string())
        .map(|node| {
            let keys = [
                "Actual Rows",
                "Rows Removed by Filter",
                "Rows Removed by Index Recheck",
            ];
            keys.map(|key| number(node, key)).iter().sum::<f64>() * number(node, "Actual Loops")
        })
        .sum();
    let buffers = number(plan, "Shared Hit Blocks") + number(plan, "Shared Read Blocks");
    if scanned > 40.0 || buffers > 30.0 {
        // The plan varies between PostgreSQL versions, so it isn't part of the failure message.
        println!("This plan scans {scanned} rows and accesses {buffers} buffers:");
        let lines = query(&format!(
            "EXPLAIN (ANALYZE, BUFFERS, COSTS OFF, TIMING OFF, SUMMARY OFF) {sql}"
        ));
        for line in lines {
            println!("{}", line.get::<_, &str>(0));
        }
        panic!("{what}: the plan exceeds the budget of 40 rows and 30 buffers");
    }
    db.release(client);
    plan.clone()
}
