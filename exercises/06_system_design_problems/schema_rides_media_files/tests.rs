//! Runs the schema and its statements in SQLite.

use learner_files::{Queries, SCRATCH};
use rusqlite::{Connection, types::Value};
use sqlcheck::Rows;

const STATES: [&str; 6] = [
    "requested",
    "accepted",
    "started",
    "done",
    "cancelled",
    "flying",
];

#[test]
fn trip_allows_only_valid_state_transitions() {
    for from in 0..5 {
        for to in 0..6 {
            let allowed =
                from == to || [(0, 1), (1, 2), (2, 3), (0, 4), (1, 4)].contains(&(from, to));
            history(
                &empty(),
                &format!("{}{} {}", trip_in(from), sign(allowed), step(1, to)),
            );
        }
    }
    for state in &STATES[1..] {
        history(
            &empty(),
            &format!("- trips (1, 1, 5, '{state}')\n- trips (1, 1, NULL, '{state}')"),
        );
    }
}

#[test]
fn a_trip_has_a_driver_once_it_is_accepted() {
    history(
        &empty(),
        "- trips (1, 1, 5, 'requested')
         + trips (1, 1, NULL, 'requested')
         - UPDATE trips SET driver = 5
         - UPDATE trips SET state = 'accepted'
         + UPDATE trips SET state = 'cancelled'",
    );
    for state in 1..=3 {
        history(
            &empty(),
            &(trip_in(state) + "- UPDATE trips SET driver = NULL"),
        );
    }
    for (state, update) in [
        (1, "+ UPDATE trips SET state = 'cancelled', driver = NULL"),
        (1, "- UPDATE trips SET state = 'done'"),
        (2, "+ UPDATE trips SET driver = 6"),
        (3, "+ UPDATE trips SET driver = 6"),
        (4, "+ UPDATE trips SET driver = NULL"),
    ] {
        history(&empty(), &(trip_in(state) + update));
    }
}

#[test]
fn riders_and_drivers_have_at_most_one_active_trip() {
    for state in 0..5 {
        let (first, rider, driver) = (
            trip_in(state),
            sign(state > 2),
            sign(state != 1 && state != 2),
        );
        history(
            &empty(),
            &format!("{first}{rider} trips (2, 1, NULL, 'requested')"),
        );
        history(
            &empty(),
            &format!(
                "{first}+ trips (2, 2, NULL, 'requested')\n{driver} {}",
                step(2, 1)
            ),
        );
        let second = "+ trips (2, 2, NULL, 'requested')
                      + UPDATE trips SET state = 'accepted', driver = 6 WHERE id = 2";
        history(
            &empty(),
            &format!("{first}{second}\n{driver} UPDATE trips SET driver = 5 WHERE id = 2"),
        );
    }
}

#[test]
fn the_active_trip_is_found_among_many_old_ones() {
    let db = empty();
    for id in 1..=200 {
        run(
            &db,
            &format!("INSERT INTO trips VALUES ({id}, 1, NULL, 'requested')"),
        );
        for &state in if id % 2 == 0 { &[1, 2, 3][..] } else { &[1, 4] } {
            run(&db, &step(id, state));
            if id > 198 {
                ask(
                    &db,
                    "active_trip",
                    &[5],
                    (state < 3).then_some(id).as_slice(),
                );
                ask(&db, "active_trip", &[1], &[]);
            }
        }
    }
}

#[test]
fn progress_stays_within_title_length() {
    history(
        &empty(),
        "+ titles (1, 100), (2, 200)
         + progress (1, 1, 0, 7), (1, 2, 200, 7), (2, 1, 100, 7)
         - progress (1, 1, 5, 8)
         - progress (3, 9, 0, 8)
         - progress (3, 1, 101, 8)
         - progress (3, 1, -1, 8)
         + UPDATE progress SET position = 100
         + UPDATE progress SET position = 0
         + UPDATE progress SET position = 200, watched_at = 1 WHERE title = 2
         - UPDATE progress SET position = 101
         - UPDATE progress SET position = -1",
    );
}

#[test]
fn recently_watched_titles_are_found_without_sorting() {
    let db = empty();
    run(&db, NUMBERS);
    run(
        &db,
        "INSERT INTO titles SELECT i, 9000 FROM n;
         INSERT INTO progress SELECT 1, i, i * 10, 1 + (i + 300) % 600 FROM n;
         INSERT INTO progress VALUES (2, 5, 9, 0)",
    );
    ask(
        &db,
        "keep_watching",
        &[1],
        &[299, 2990, 298, 2980, 297, 2970],
    );
    ask(&db, "keep_watching", &[2], &[5, 9]);
    run(
        &db,
        "INSERT INTO progress VALUES (3, 1, 0, 2), (3, 2, 9000, 1)",
    );
    ask(&db, "keep_watching", &[3], &[1, 0, 2, 9000]);
}

#[test]
fn folder_cannot_be_its_own_ancestor() {
    history(
        &empty(),
        "+ files (1, NULL), (2, 1), (3, 2), (4, 3), (5, 4), (6, 5), (7, 1)
         - files (8, 9)
         - files (8, 8)
         - UPDATE files SET parent = 9 WHERE id = 2
         - UPDATE files SET parent = 2 WHERE id = 2
         - UPDATE files SET parent = 3 WHERE id = 2
         - UPDATE files SET parent = 6 WHERE id = 1
         + UPDATE files SET parent = 7 WHERE id = 2
         + UPDATE files SET parent = 7 WHERE id = 2
         - UPDATE files SET parent = 3 WHERE id = 7
         + UPDATE files SET parent = 1 WHERE id = 6
         + UPDATE files SET parent = NULL WHERE id = 4
         + UPDATE files SET parent = 5 WHERE id = 1",
    );
    let db = empty();
    run(&db, NUMBERS);
    history(
        &db,
        "+ INSERT INTO files SELECT i, nullif(i - 1, 0) FROM n WHERE i <= 150
         - UPDATE files SET parent = 150 WHERE id = 1",
    );
}

#[test]
fn versions_have_no_gaps_and_chunks_are_reference_counted() {
    let db = empty();
    history(
        &db,
        "+ files (1, NULL)
         + versions (1, 1), (2, 1)
         + chunks (7, 0), (8, 0)
         + version_chunks (1, 0, 7), (1, 1, 8), (1, 2, 7)
         - version_chunks (1, 2, 8)
         - version_chunks (1, 4, 8)
         - version_chunks (2, 1, 8)
         - version_chunks (2, -1, 8)
         - version_chunks (2, 0, 9)
         - version_chunks (9, 0, 7)
         + version_chunks (2, 0, 7)
         - DELETE FROM chunks WHERE id = 8",
    );
    for (deleted, expected) in [(0, [3, 1]), (1, [1, 0]), (2, [0, 0])] {
        run(&db, &format!("DELETE FROM versions WHERE id = {deleted}"));
        let got = values(&db, "SELECT refs FROM chunks ORDER BY id");
        assert!(
            got == expected,
            "two versions with chunks 7 8 7 and 7, after deleting the first {deleted}: expected \
             refs {expected:?}, got {got:?}"
        );
    }
}

#[test]
fn no_statement_leaves_wrong_count_or_dangling_reference() {
    let wrong_refs = "chunks WHERE refs <> (SELECT count(*) FROM version_chunks)";
    for (sql, broken) in [
        (
            "INSERT OR IGNORE INTO version_chunks VALUES (1, 1, 7)",
            wrong_refs,
        ),
        ("DELETE FROM version_chunks WHERE position = 1", wrong_refs),
        (
            "DELETE FROM titles",
            "progress WHERE title NOT IN (SELECT id FROM titles)",
        ),
        (
            "DELETE FROM files WHERE id = 2",
            "files WHERE parent NOT IN (SELECT id FROM files)",
        ),
    ] {
        let db = empty();
        history(
            &db,
            "+ titles (1, 100)
             + progress (1, 1, 0, 7)
             + files (1, NULL), (2, 1), (3, 2)
             + versions (1, 1)
             + chunks (7, 0)
             + version_chunks (1, 0, 7), (1, 1, 7)",
        );
        // The invariants must hold whether the statement is accepted or rejected.
        let _ = db.execute_batch(sql);
        let got = values(&db, &format!("SELECT count(*) FROM {broken}"))[0];
        assert!(
            got == 0,
            "after {sql}\nexpected no row in {broken}, got {got}"
        );
    }
}

#[test]
fn garbage_is_found_without_a_scan() {
    let db = empty();
    run(&db, NUMBERS);
    run(
        &db,
        "INSERT INTO files VALUES (1, NULL);
         INSERT INTO chunks SELECT i, 0 FROM n;
         INSERT INTO versions SELECT i, 1 FROM n;
         INSERT INTO version_chunks SELECT i, 0, i FROM n WHERE i % 150 <> 0",
    );
    ask(&db, "garbage", &[], &[150, 300, 450]);
}

#[test]
fn host_has_one_worker_until_lease_expires() {
    let db = empty();
    run(&db, NUMBERS);
    history(
        &db,
        "+ INSERT INTO frontier SELECT i, 'h' || i, NULL, 999 FROM n
         + frontier (701, 'c', NULL, 5), (702, 'b', NULL, 5), (703, 'a', NULL, 2)
         - frontier (704, 'a', NULL, 0)",
    );
    for (worker, now, url) in [
        (1, 1, None),
        (1, 10, Some(703)),
        (2, 11, Some(701)),
        (2, 11, Some(702)),
        (3, 39, None),
        (3, 40, Some(703)),
    ] {
        ask(&db, "claim", &[worker, now], url.as_slice());
    }
    let got = values(
        &db,
        "SELECT worker, free_at FROM frontier WHERE worker NOT NULL ORDER BY url LIMIT 5",
    );
    assert!(
        got == [2, 41, 2, 41, 3, 70],
        "worker and free_at of the claimed rows: expected [2, 41, 2, 41, 3, 70], got {got:?}"
    );
    ask(&db, "claim", &[4, 2000], &[701]);
}

#[test]
fn most_specific_rate_rule_wins() {
    let db = empty();
    run(&db, NUMBERS);
    history(
        &db,
        "+ INSERT INTO rate_rules SELECT 10 + i, 7, 1 FROM n
         + INSERT INTO rate_rules SELECT 3, 10 + i, 0 FROM n
         - rate_rules (11, 7, 2)
         - rate_rules (1, 1, -1)",
    );
    ask(&db, "limit", &[3, 7], &[]);
    for (tenant, route, limit) in [(0, 0, 50), (0, 7, 10), (3, 0, 90), (3, 7, 0)] {
        history(&db, &format!("+ rate_rules ({tenant}, {route}, {limit})"));
        ask(&db, "limit", &[3, 7], &[limit]);
        ask(&db, "limit", &[4, 8], &[50]);
    }
    ask(&db, "limit", &[4, 7], &[10]);
    ask(&db, "limit", &[3, 8], &[90]);
}

fn sign(allowed: bool) -> char {
    if allowed { '+' } else { '-' }
}

fn step(id: i64, state: usize) -> String {
    let (driver, state) = (if state == 0 { "NULL" } else { "5" }, STATES[state]);
    format!("UPDATE trips SET state = '{state}', driver = {driver} WHERE id = {id}")
}

/// Returns the statements that put trip 1, with rider 1 and driver 5, in this state.
fn trip_in(state: usize) -> String {
    let way = (1..=state).filter(|&next| state != 4 || next == 1 || next == 4);
    way.fold(
        "+ trips (1, 1, NULL, 'requested')\n".into(),
        |script, next| format!("{script}+ {}\n", step(1, next)),
    )
}

/// Creates an in-memory database with the given tables and the learner's schema.
fn empty() -> Connection {
    sqlcheck::show_scratch("", &["schema.sql", "queries.sql"], "");
    let schema = sqlcheck::script("schema.sql");
    schema.require_done("");
    let db = sqlcheck::open("");
    sqlcheck::execute(&db, schema);
    run(&db, "PRAGMA foreign_keys = ON");
    db
}

#[track_caller]
fn run(db: &Connection, sql: &str) {
    if let Err(error) = db.execute_batch(sql) {
        panic!("expected this to be accepted, got \"{error}\":\n{sql}");
    }
}

/// Runs one statement per line: `+` must be accepted, `-` must be rejected. `table (…)` is
/// shorthand for an INSERT.
#[track_caller]
fn history(db: &Connection, script: &str) {
    let mut before = String::new();
    for line in script.trim().lines() {
        let (sign, sql) = line.trim().split_at(2);
        let sql = match sql.split_once(' ') {
            Some((table, row)) if row.starts_with('(') => {
                format!("INSERT INTO {table} VALUES {row}")
            }
            _ => sql.to_string(),
        };
        match (sign, db.execute_batch(&sql)) {
            ("+ ", Ok(())) => before += &format!("\n  after {sql}"),
            ("+ ", Err(error)) => {
                panic!("expected this to be accepted, got \"{error}\":\n{sql}{before}")
            }
            (_, Ok(())) => {
                panic!("expected this to be rejected, but it was accepted:\n{sql}{before}")
            }
            _ => {}
        }
    }
}

/// Runs one of the tests' own queries, and returns all of its values in row order.
#[track_caller]
fn values(db: &Connection, sql: &str) -> Vec<i64> {
    let rows = db.prepare(sql).and_then(|mut it| Rows::fetch(&mut it));
    let rows = rows.unwrap_or_else(|error| panic!("SQLite returned \"{error}\" for\n{sql}"));
    let integer = |value: &Value| match value {
        Value::Integer(number) => *number,
        _ => panic!(
            "expected only integers from {sql}\n{}",
            rows.labeled("got:")
        ),
    };
    rows.values.iter().flatten().map(integer).collect()
}

/// Runs one of the learner's queries and checks its result and its cost.
#[track_caller]
fn ask(db: &Connection, name: &str, arguments: &[i64], expected: &[i64]) {
    let names = [
        "active_trip",
        "keep_watching",
        "garbage",
        "claim",
        "limit",
        SCRATCH,
    ];
    let answer = Queries::read("queries.sql", &names).answer(name);
    if ["keep_watching", "garbage", "claim"].contains(&name) {
        let bind = |it: &mut rusqlite::Statement| {
            it.query(rusqlite::params_from_iter(arguments)).map(drop)
        };
        sqlcheck::require_order(db, name, answer, bind);
    }
    let got = sqlcheck::query(db, answer, arguments);
    assert!(
        got.values
            .concat()
            .into_iter()
            .eq(expected.iter().copied().map(Value::Integer)),
        "{name} returns the wrong result for the parameters {arguments:?}.\n\
         expected:   {expected:?}, row by row\n{}",
        got.labeled("got:")
    );
    let (sql, steps) = (answer.text, got.steps);
    if steps > 400 {
        let mut explain = db.prepare(&format!("EXPLAIN QUERY PLAN {sql}")).unwrap();
        let plan = explain.query_map(rusqlite::params_from_iter(arguments), |row| row.get(3));
        let plan: Vec<String> = plan.unwrap().map(Result::unwrap).collect();
        panic!(
            "{name} with {arguments:?}: expected at most 400 steps, got {steps}\nquery plan: {}",
            plan.join("; ")
        );
    }
}

/// Creates the table `n`, whose column `i` counts from 1 to 600.
const NUMBERS: &str = "CREATE TEMP TABLE n AS
    WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c WHERE i < 600) SELECT i FROM c";
