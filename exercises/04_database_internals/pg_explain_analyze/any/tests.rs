use database_lab::{Budget, Database, Plan, Script, same};
use learner_files::Queries;

const SCHEMA: &str = include_str!("schema.sql");
const BUDGET: Budget = Budget {
    rows: 40,
    buffers: 30,
};

/// A query's name and its original SQL.
type Query = (&'static str, &'static str);

const LATEST: Query = (
    "latest_for_customer",
    "SELECT id FROM orders WHERE customer_id = $1 ORDER BY created_at DESC, id DESC LIMIT 10",
);
const BY_EMAIL: Query = (
    "by_email",
    "SELECT id FROM orders WHERE lower(email) = lower($1) ORDER BY id",
);
const ON_DAY: Query = (
    "placed_on_day",
    "SELECT id FROM orders WHERE date_trunc('day', created_at) = $1 ORDER BY id",
);
const PENDING: Query = (
    "oldest_pending",
    "SELECT id FROM orders WHERE status = 'pending' ORDER BY created_at, id LIMIT 10",
);

/// These orders have many ties, more statuses, similar addresses and times around midnight.
const OTHER_DATA: &str = "
    TRUNCATE orders;
    INSERT INTO orders
    SELECT id * 37 % 307, id % 2 * 5000000000,
           (ARRAY['a@example.com', 'A@Example.COM', 'a@example.com.au', ' a@example.com',
                  'a_b@example.com', 'a.b@example.com', 'a@example.org'])[1 + id % 7],
           (ARRAY['pending', 'shipped', 'canceled', 'pending_refund', 'Pending'])[1 + id % 5],
           timestamptz 'YEAR-02-29' + id % 3 * interval '1 day' - id % 11 / 8 * interval '1 us'
    FROM generate_series(1, 300) id;
    ANALYZE orders";

fn queries() -> Queries {
    Queries::read(
        "queries.sql",
        &["indexes", LATEST.0, BY_EMAIL.0, ON_DAY.0, PENDING.0],
    )
}

fn shop() -> Database {
    let db = Database::new(SCHEMA);
    db.call(&Script::optional(&queries(), "indexes"));
    same(
        "`indexes` changes the number of orders",
        db.text("SELECT count(*) FROM orders"),
        10_000,
    );
    // This reads every row of a table this small, so the statistics are always the same.
    db.run("ANALYZE orders");
    db
}

/// Compares your query's result with the original's, and returns your query.
fn compare(db: &Database, (name, original): Query, bind: impl Fn(Script) -> Script) -> Script {
    let query = bind(Script::single(&queries(), name));
    let expected = db
        .call(&bind(Script::provided("the original query", original)))
        .0;
    // Without index scans, only ORDER BY can put the rows in order.
    let got = db
        .start_after("SET enable_indexscan = off", &query)
        .finish()
        .0;
    let what = query.label();
    same(
        &format!("{what} returns a different number of rows than the original query"),
        got.len(),
        expected.len(),
    );
    for (number, (got, expected)) in (1..).zip(got.iter().zip(expected)) {
        same(
            &format!("row {number} of {what} has a different ID than in the original query"),
            got.join(", "),
            &expected[0],
        );
    }
    query
}

#[test]
fn latest_orders_are_cheap_for_small_and_large_customers() {
    let db = shop();
    for customer in [7, 0, 500, 1000] {
        Plan::within(&db, &compare(&db, LATEST, |it| it.bigint(customer)), BUDGET);
    }
}

#[test]
fn email_lookup_is_cheap_and_ignores_case() {
    let db = shop();
    for email in ["buyer_42@example.com", "BUYER_7@Example.com"] {
        Plan::within(&db, &compare(&db, BY_EMAIL, |it| it.text(email)), BUDGET);
    }
}

#[test]
fn one_day_is_cheap() {
    let db = shop();
    for day in ["2024-01-01", "2024-09-07", "2025-05-14"] {
        Plan::within(&db, &compare(&db, ON_DAY, |it| it.timestamptz(day)), BUDGET);
    }
}

#[test]
fn pending_orders_are_cheap_and_use_a_small_index() {
    let db = shop();
    let plan = Plan::within(&db, &compare(&db, PENDING, |it| it), BUDGET);
    let size = |index| db.text(&format!("SELECT pg_relation_size('\"{index}\"')"));
    let bytes: u64 = plan
        .indexes()
        .map(|it| size(it).parse::<u64>().unwrap())
        .sum();
    assert!(
        bytes <= 32 * 1024,
        "only 100 orders are pending, but oldest_pending uses more than 32 kB of indexes"
    );
}

#[test]
fn at_most_four_indexes_are_created() {
    queries().answer("indexes");
    let sql =
        "SELECT count(*) FROM pg_index WHERE indrelid = 'orders'::regclass AND NOT indisprimary";
    let count: u32 = shop().text(sql).parse().unwrap();
    assert!(count <= 4, "expected at most 4 new indexes, got {count}");
}

#[test]
fn results_match_the_originals_on_other_data() {
    queries().answer("indexes");
    let db = shop();
    println!("This test replaces the orders from schema.sql with OTHER_DATA from tests.rs.");
    for year in [2020, 2420] {
        db.run(&OTHER_DATA.replace("YEAR", &year.to_string()));
        println!("Comparing the results for orders placed in {year}.");
        for customer in [0, 5_000_000_000, -1] {
            compare(&db, LATEST, |it| it.bigint(customer));
        }
        for email in [
            "A@example.com",
            " a@example.com",
            "a_b@example.com",
            "%",
            "",
        ] {
            compare(&db, BY_EMAIL, |it| it.text(email));
        }
        for day in ["02-28", "02-29", "04-01"] {
            compare(&db, ON_DAY, |it| it.timestamptz(&format!("{year}-{day}")));
        }
        compare(&db, PENDING, |it| it);
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Database::public(SCHEMA)
        .serve("The table `orders` is loaded. Run ANALYZE now and after you create an index.");
}
