use database_lab::{Budget, Database, Outcome, Plan, Script, SqlError, same};
use learner_files::Queries;

const SCHEMA: &str = include_str!("schema.sql");
const DATA: &str = "
    INSERT INTO products SELECT id, 10 FROM generate_series(0, 1999) id;
    INSERT INTO orders SELECT id, 'new' FROM generate_series(1, 4000) id;
    INSERT INTO order_items SELECT n * 7 % 2000, 1 + n / 3, 1 + n % 4 FROM generate_series(0, 11999) n;
    ANALYZE products, orders, order_items;
    UPDATE orders SET status = 'shipped' WHERE id <= 3995;";

const PACKING_LIST: &str = "SELECT o.id, i.product_id, i.quantity FROM orders o \
    JOIN order_items i ON i.order_id = o.id WHERE o.status = $1";
const STOCK: &str = "SELECT stock FROM products WHERE id = $1";
const REPORT: &str = "SELECT count(DISTINCT order_id) FROM order_items";

/// Summarizes everything that `fix` has to keep, apart from indexes.
const UNCHANGED: &str = "
    SELECT (SELECT sum(hashtext(t::text)) FROM products t), (SELECT sum(hashtext(t::text)) FROM orders t),
           (SELECT sum(hashtext(t::text)) FROM order_items t),
           (SELECT count(*) FROM pg_constraint WHERE connamespace = current_schema()::regnamespace),
           (SELECT count(*) FROM pg_db_role_setting), (SELECT count(*) FROM pg_file_settings)";
const SESSION_SETTINGS: &str = "SELECT name, setting FROM pg_settings WHERE source = 'session'";
const INDEXES: &str = "SELECT indexdef FROM pg_indexes WHERE schemaname = current_schema()";

fn queries() -> Queries {
    Queries::read("diagnosis.sql", &["top_queries", "root_blockers", "fix"])
}

fn load_fixed_statistics(db: &Database) {
    db.run(&format!(
        "CREATE TABLE pg_stat_statements AS
         SELECT 10::oid AS userid, oid AS dbid, true AS toplevel, hashtext(query)::bigint AS queryid, query,
                0::float8 AS total_plan_time, calls::bigint, calls * mean::float8 AS total_exec_time,
                mean::float8 / 2 AS min_exec_time, mean::float8 * 3 AS max_exec_time,
                mean::float8 AS mean_exec_time, calls::bigint AS rows,
                calls::bigint * 3 AS shared_blks_hit, 0::bigint AS shared_blks_read
         FROM pg_database JOIN (VALUES
             (current_database(), '{REPORT}', 1, 9000),
             (current_database(), 'COMMIT', 800000, 0.01),
             ('template1', 'SELECT * FROM another_database', 7000, 900),
             (current_database(), '{PACKING_LIST}', 40000, 35),
             (current_database(), 'SELECT count(*) FROM orders', 20, 50),
             (current_database(), '{STOCK}', 900000, 0.02)
         ) AS recorded (datname, query, calls, mean) USING (datname)"
    ));
}

fn check_top_queries() {
    let db = Database::new("");
    load_fixed_statistics(&db);
    let query = Script::single(&queries(), "top_queries");
    let check = |expected: [(&str, u32); 3]| {
        let rows = db.call(&query).0;
        same(
            "top_queries returns the wrong number of rows",
            rows.len(),
            3,
        );
        for (number, (row, (sql, calls))) in (1..).zip(rows.iter().zip(expected)) {
            same(
                &format!("row {number} of top_queries has the wrong query or calls"),
                row.join(" | "),
                format!("{sql} | {calls}"),
            );
        }
    };
    check([(PACKING_LIST, 40_000), (STOCK, 900_000), (REPORT, 1)]);
    db.run("UPDATE pg_stat_statements SET mean_exec_time = 5, total_exec_time = 4e6 WHERE query = 'COMMIT'");
    db.run("UPDATE pg_stat_statements SET total_plan_time = 1e6 WHERE calls = 20");
    check([
        ("COMMIT", 800_000),
        (PACKING_LIST, 40_000),
        (STOCK, 900_000),
    ]);
}

/// Runs `root_blockers`, and replaces the PIDs of `sessions` with the letters A, B and so on.
fn root_blockers(db: &Database, sessions: &[&String]) -> String {
    let Outcome(mut rows) = db.call(&Script::single(&queries(), "root_blockers"));
    for cell in rows.iter_mut().flatten() {
        if let Some((_, letter)) = sessions.iter().zip('A'..).find(|it| *it.0 == cell) {
            *cell = letter.into();
        } else if cell.parse::<u32>().is_ok() {
            *cell = "another PID".into();
        }
    }
    Outcome(rows).sorted()
}

fn client(sql: &'static str) -> Script {
    Script::provided("a client", sql)
}

#[test]
fn top_queries_are_those_that_cause_the_most_load() {
    check_top_queries();
}

#[test]
fn only_the_head_of_a_lock_queue_is_a_root_blocker() {
    let db = Database::new(SCHEMA);
    let a = db.session("BEGIN; SELECT FROM products");
    same(
        "root_blockers is wrong when A is in a transaction, and nobody waits",
        root_blockers(&db, &[&a.pid]),
        "no rows",
    );
    let b = db.start(&client("ALTER TABLE products ADD note text"));
    let c = db.start(&client("SELECT FROM products"));
    let d = db.session("BEGIN; SELECT FROM orders");
    same(
        "root_blockers is wrong when C waits for B, B waits for A, and nobody waits for D",
        root_blockers(&db, &[&a.pid, &b.pid, &c.pid, &d.pid]),
        "(A, idle in transaction)",
    );
}

#[test]
fn every_root_blocker_is_listed_once() {
    let db = Database::new(&format!(
        "{SCHEMA} INSERT INTO products VALUES (1, 5), (2, 5)"
    ));
    let a = db.session("BEGIN; UPDATE products SET stock = 4");
    let b = db.session("SELECT pg_advisory_lock(1)");
    let [c, d] = [(); 2].map(|()| db.session("BEGIN; SELECT FROM orders"));
    for sql in [
        "DELETE FROM products WHERE id = 1",
        "DELETE FROM products WHERE id = 2",
        "SELECT pg_advisory_xact_lock(1)",
        "ALTER TABLE orders ADD note text",
    ] {
        db.start(&client(sql));
    }
    same(
        "root_blockers is wrong when two sessions wait for A's rows, one for B's advisory lock, and one for both C and D",
        root_blockers(&db, &[&a.pid, &b.pid, &c.pid, &d.pid]),
        "(A, idle in transaction), (B, idle), (C, idle in transaction), (D, idle in transaction)",
    );
}

#[test]
fn a_running_query_can_be_a_root_blocker() {
    let db = Database::new(SCHEMA);
    // A starts a long query as soon as it gets the lock, and B is next in the queue.
    let mut gate = db.session("BEGIN; LOCK products");
    let a = db.start(&client("SELECT count(*), pg_sleep(60) FROM products"));
    gate.run("COMMIT");
    let b = db.start(&client("ALTER TABLE products ADD note text"));
    same(
        "root_blockers is wrong when B waits for A's long query",
        root_blockers(&db, &[&a.pid, &b.pid]),
        "(A, active)",
    );
}

#[test]
fn top_query_is_cheap_after_the_fix() {
    check_top_queries();
    let db = Database::new(&format!("{SCHEMA} {DATA}"));
    let (before, old) = (db.text(UNCHANGED), db.call(&client(INDEXES)).0);
    let fix = Script::optional(&queries(), "fix");
    let call = db.start_with("", &fix, |fix, connection| {
        let settings = client(SESSION_SETTINGS).run(connection)?;
        let outcome = fix.run(connection)?;
        if client(SESSION_SETTINGS).run(connection)? != settings {
            return Err(SqlError::new("fix changes a setting of its session"));
        }
        Ok(outcome)
    });
    call.finish();
    assert!(
        db.text(UNCHANGED) == before,
        "fix changes the data, a constraint or a setting"
    );
    let new = db.call(&client(INDEXES)).0;
    assert!(
        old.iter().all(|it| new.contains(it)),
        "fix drops an existing index"
    );
    assert!(
        new.len() <= old.len() + 1,
        "fix creates more than one index"
    );
    println!("{PACKING_LIST}");
    let query = Script::provided("top query", PACKING_LIST).text("new");
    Plan::within(
        &db,
        &query,
        Budget {
            rows: 200,
            buffers: 100,
        },
    );
}

#[test]
#[ignore]
fn serve_until_stopped() {
    let db = Database::public(&format!("{SCHEMA} {DATA}"));
    if db
        .text("SHOW shared_preload_libraries")
        .contains("pg_stat_statements")
    {
        db.run("CREATE EXTENSION pg_stat_statements; SELECT pg_stat_statements_reset()");
        for (sql, value, calls) in [
            (PACKING_LIST, "'new'", 200),
            (STOCK, "7", 500),
            (REPORT, "", 2),
        ] {
            db.run(&format!("{};", sql.replace("$1", value)).repeat(calls));
        }
    } else {
        println!(
            "PostgreSQL's contrib package is missing, so pg_stat_statements has sample numbers."
        );
        load_fixed_statistics(&db);
    }
    let _sessions = [
        "BEGIN; SELECT now()",
        "BEGIN; SELECT sum(stock) FROM products",
    ]
    .map(|sql| db.session(sql));
    let _waiting = [
        "ALTER TABLE products ADD note text",
        "SELECT stock FROM products WHERE id = 7",
    ]
    .map(|sql| db.blocked_session(sql));
    db.serve(
        "Start with pg_stat_statements and pg_stat_activity. Your own statements may hang\n\
         too, until you end the root blocker with pg_terminate_backend(PID).",
    );
}
