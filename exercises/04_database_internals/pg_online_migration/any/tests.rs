use database_lab::{Call, Database, Script, SqlError, same};
use learner_files::Queries;

const SCHEMA: &str = include_str!("schema.sql");
const ADDED: &str = "ALTER TABLE orders ADD cents bigint;";
const FILLED: &str = "ALTER TABLE orders ADD cents bigint; UPDATE orders SET cents = total * 100;";
const LOCK_NOT_AVAILABLE: &str = "55P03";

/// Describes `cents` and the table's `CHECK` constraints.
const COLUMN: &str = "
    SELECT format_type(atttypid, atttypmod) || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END
        || CASE WHEN atthasdef THEN ' with a default' ELSE '' END
    FROM pg_attribute WHERE attrelid = 'orders'::regclass AND attname = 'cents'
    UNION ALL
    SELECT pg_get_constraintdef(oid) FROM pg_constraint
    WHERE conrelid = 'orders'::regclass AND (contype = 'c' OR NOT convalidated)";

/// Fails each statement that breaks a rule about locks.
const MONITOR: &str = "
    CREATE FUNCTION check_locks(event text, tag text) RETURNS void LANGUAGE plpgsql AS $$
    DECLARE
        scans text := pg_stat_get_xact_numscans(to_regclass('orders'));
        earlier_scans bigint := nullif(current_setting('lab.scans', true), '');
        timeout interval := current_setting('lock_timeout');
        held text[] := ARRAY(SELECT mode FROM pg_locks
                             WHERE pid = pg_backend_pid() AND relation = to_regclass('orders'));
    BEGIN
        IF event = 'ddl_command_start' THEN
            -- A strong lock from an earlier statement also covers the scans since then.
            IF NOT 'AccessExclusiveLock' = ANY(held) OR earlier_scans IS NULL THEN
                PERFORM set_config('lab.scans', scans, false);
            END IF;
        ELSIF scans::bigint > earlier_scans
            AND held && '{ShareLock, ShareRowExclusiveLock, ExclusiveLock, AccessExclusiveLock}' THEN
            RAISE 'it scans the table while it blocks writers';
        ELSIF 'AccessExclusiveLock' = ANY(held) AND timeout NOT BETWEEN '1 ms' AND '100 ms' THEN
            RAISE 'it takes an ACCESS EXCLUSIVE lock without a lock_timeout of at most 100 ms';
        ELSIF tag LIKE '%INDEX' AND timeout > '0' THEN
            RAISE 'it has a lock_timeout, so any slow transaction could interrupt it';
        ELSE
            PERFORM set_config('lab.scans', scans, false);
        END IF;
    END $$;
    CREATE FUNCTION monitor() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
        IF current_setting('application_name') = 'lab' THEN
            PERFORM check_locks(tg_event, tg_tag);
        END IF;
    END $$;
    DROP EVENT TRIGGER IF EXISTS before_ddl;
    DROP EVENT TRIGGER IF EXISTS after_ddl;
    CREATE EVENT TRIGGER before_ddl ON ddl_command_start EXECUTE FUNCTION monitor();
    CREATE EVENT TRIGGER after_ddl ON ddl_command_end EXECUTE FUNCTION monitor();";

fn queries() -> Queries {
    Queries::read(
        "migration.sql",
        &["add_column", "backfill", "set_not_null", "create_index"],
    )
}

/// Event triggers don't fire for `LOCK` or for queries, so the locks are checked after those too.
fn ddl_step(name: &'static str) -> Script {
    Script::new(&queries(), name).checked_by("SELECT check_locks('statement_end', '')")
}

fn shop(state: &str) -> Database {
    Database::new(&format!("{SCHEMA} {state} {MONITOR}"))
}

fn count(db: &Database, condition: &str) -> String {
    db.text(&format!("SELECT count(*) FROM orders WHERE {condition}"))
}

/// Runs a step on an idle table, and then on one that a report is reading.
fn check_ddl(name: &'static str, state: &str, expected: &str) {
    let step = ddl_step(name);
    for (has_reader, setup) in [(false, ""), (true, "SET lock_timeout = '1min'")] {
        let db = shop(state);
        if has_reader {
            let mut reader = db.session("BEGIN; SELECT count(*) FROM orders");
            let code = db
                .start(&step)
                .result()
                .map_or_else(|it| it.code, |_| "success".into());
            same(
                &format!(
                    "behind a long report, {name} should fail with the SQLSTATE of a lock timeout"
                ),
                code,
                LOCK_NOT_AVAILABLE,
            );
            reader.run("COMMIT");
        }
        db.start_after(setup, &step).finish();
        same(
            &format!("the column cents has the wrong definition after {name}"),
            db.text(COLUMN),
            expected,
        );
    }
}

fn start_backfill(db: &Database) -> Call {
    db.start_with("", &Script::single(&queries(), "backfill"), |batch, connection| {
        let mut last = 0;
        for _ in 0..300 {
            let outcome = batch.bigint(last).run(connection)?;
            let text = outcome.text();
            if text == "NULL" || outcome.0.is_empty() {
                return Ok(outcome);
            }
            let error = format!("backfill({last}) must return one ID or NULL, but returned {text:.40}");
            last = text.parse().map_err(|_| SqlError::new(error))?;
        }
        Err(SqlError::new(format!("backfill isn't done after 300 calls for at most 250 orders; the last call returned {last}")))
    })
}

#[test]
fn add_column_steps_aside_for_a_long_report() {
    check_ddl("add_column", "", "bigint");
}

#[test]
fn backfill_fills_every_row_in_small_batches() {
    for (what, change, kept, filled) in [
        ("250 orders", "", 0, 250),
        (
            "250 orders, of which the application has set 110",
            "UPDATE orders SET cents = 0 WHERE id <= 110;",
            110,
            140,
        ),
        (
            "very large, zero and negative totals",
            "TRUNCATE orders; INSERT INTO orders VALUES (1, 9999999999.99), (2, 0), (4e18, -0.07);",
            0,
            3,
        ),
        ("an empty table", "TRUNCATE orders;", 0, 0),
    ] {
        // With statistics, the planner scans this small table in storage order instead of by ID.
        let db = shop(&format!("{ADDED} {change} ANALYZE orders;"));
        start_backfill(&db).finish();
        same(
            &format!("with {what}, backfill gives the wrong number of rows the value total * 100"),
            count(&db, "cents = total * 100"),
            filled,
        );
        same(
            &format!("with {what}, backfill leaves the wrong number of rows with another value"),
            count(&db, "cents <> total * 100"),
            kept,
        );
        // `xmin` is the transaction that wrote a row.
        let oversized = db.text(
            "SELECT count(*) FROM orders WHERE cents = total * 100
             GROUP BY xmin::text HAVING count(*) > 100 ORDER BY 1 DESC LIMIT 1",
        );
        assert!(
            oversized == "no rows",
            "{what}: one call updated {oversized} rows, but the limit is 100"
        );
    }
}

#[test]
fn backfill_starts_above_the_given_id() {
    let db = shop(ADDED);
    db.call(&Script::single(&queries(), "backfill").bigint(120));
    same(
        "backfill(120) fills in rows with IDs up to 120",
        count(&db, "id <= 120 AND cents IS NOT NULL"),
        0,
    );
}

#[test]
fn backfill_tolerates_concurrent_writes() {
    for (rows, ending, kept) in [(5, "COMMIT", 5), (5, "ROLLBACK", 0), (120, "COMMIT", 120)] {
        let db = shop(ADDED);
        let mut writer = db.session(&format!(
            "BEGIN; UPDATE orders SET cents = 7 WHERE id <= {rows}"
        ));
        let migration = start_backfill(&db);
        writer.run(ending);
        migration.finish();
        let what = format!(
            "a writer sets cents in the first {rows} orders, and runs {ending} during backfill"
        );
        same(
            &format!("{what}\nthe number of rows that keep its value is wrong"),
            count(&db, "cents = 7"),
            kept,
        );
        same(
            &format!("{what}\nsome rows are still NULL"),
            count(&db, "cents IS NULL"),
            0,
        );
    }
}

#[test]
fn set_not_null_holds_strong_locks_only_briefly() {
    check_ddl("set_not_null", FILLED, "bigint NOT NULL");
}

#[test]
fn index_is_built_and_repaired_without_blocking_writers() {
    let step = ddl_step("create_index");
    let interrupted = "CREATE INDEX orders_cents ON orders (cents);
        UPDATE pg_index SET indisvalid = false WHERE indexrelid = 'orders_cents'::regclass;";
    for (what, state) in [
        ("with no index", ""),
        ("after an interrupted build", interrupted),
    ] {
        let db = shop(&format!("{FILLED} {state}"));
        let mut slow_writer = db.session("BEGIN; UPDATE orders SET cents = 1 WHERE id = 1");
        let migration = db.start(&step);
        let writer = db.start(&Script::provided(
            "a writer",
            "UPDATE orders SET cents = 1 WHERE id = 2",
        ));
        assert!(!writer.is_waiting(), "create_index {what} blocks a writer");
        slow_writer.run("COMMIT");
        migration.finish();
        let is_valid = db.text(
            "SELECT indisvalid AND pg_get_indexdef(indexrelid) LIKE 'CREATE INDEX % (cents)'
             FROM pg_index WHERE indexrelid = to_regclass('orders_cents')",
        );
        assert!(
            is_valid == "t",
            "create_index {what} doesn't produce a valid index orders_cents on cents"
        );
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Database::public(SCHEMA).serve(
        "The table `orders` is loaded. Open psql twice to see which statements block others.",
    );
}
