//! Runs the schema and its queries in SQLite.

use learner_files::{Queries, SCRATCH};
use rusqlite::{Connection, types::Value};
use sqlcheck::Rows;

#[test]
fn codes_and_idempotency_keys_are_unique() {
    history(
        &users(),
        "+ links (1, 'a', 'x', NULL), (2, 'A', 'x', 5), (3, 'b', 'x', 5), (5, 'a ', 'x', 5)
         - links (4, 'a', 'y', 6)
         - links (4, 'b', 'y', NULL)
         + links (6, '', '', -1)
         + idempotency_keys (1, 'k', 1), (2, 'k', 2), (1, 'l', 1), (1, 'K', 1), (1, 'k ', 1)
         - idempotency_keys (1, 'k', 3)
         - idempotency_keys (999, 'm', 3) -- no such user
         - idempotency_keys (1, 'm', 9) -- no such link",
    );
}

#[test]
fn user_can_follow_another_user_only_once() {
    history(
        &users(),
        "+ follows (1, 2), (2, 1), (1, 3), (3, 2)
         - follows (1, 2)
         - follows (1, 1)
         - UPDATE follows SET whom = 3 WHERE who = 3
         - follows (1, 999) -- no such user
         - follows (999, 1) -- no such user",
    );
}

#[test]
fn likes_timeline_entries_and_photos_reference_a_post() {
    history(
        &users(),
        "+ posts (1, 1, 0), (2, 1, 0)
         - posts (3, 999, 0) -- no such user
         + likes (1, 1), (1, 3), (2, 3)
         - likes (1, 3)
         - likes (9, 1)
         - likes (1, 999) -- no such user
         + timelines (1, 1), (1, 3), (2, 3)
         - timelines (1, 3)
         - timelines (9, 1)
         - timelines (1, 999) -- no such user
         + media (1, 1, 7), (1, 10, 7), (2, 1, 7)
         - media (1, 1, 8)
         - media (1, 0, 8)
         - media (1, -1, 8)
         - media (1, 11, 8)
         - media (9, 1, 8)",
    );
}

#[test]
fn only_members_can_send_and_read() {
    history(
        &users(),
        "+ conversations (1), (2)
         + members (1, 1), (1, 2), (1, 4), (2, 1), (2, 3)
         - members (1, 1)
         - members (9, 1)
         - members (1, 999) -- no such user
         + messages (1, 1, 1, 50), (1, 2, 1, 50), (2, 1, 1, 50), (1, 3, 2, -4)
         - messages (1, 2, 2, 60)
         - messages (1, 0, 2, 60)
         - messages (1, -1, 2, 60)
         - messages (1, 4, 3, 60) -- not a member
         + receipts (1, 1, 1), (1, 4, 1), (2, 1, 1)
         - receipts (1, 1, 2)
         - receipts (1, 2, 0) -- no such message
         - receipts (1, 3, 1) -- not a member
         - receipts (2, 3, 2) -- a message of another conversation
         + UPDATE receipts SET seq = 3 WHERE conversation = 1
         + UPDATE receipts SET seq = 2 WHERE conversation = 1
         - UPDATE receipts SET reader = 2 WHERE conversation = 2
         - UPDATE messages SET sender = 3 WHERE conversation = 1
         - UPDATE receipts SET seq = 4 WHERE conversation = 1",
    );
}

#[test]
fn expiring_links_are_found_without_a_scan() {
    let db = users();
    run(
        &db,
        "INSERT INTO links SELECT i, 999 - i, 'x', nullif(300 - i / 2, 300) FROM n",
    );
    ask(&db, "expiring", &[0], &[598, 599, 596]);
    ask(&db, "expiring", &[298], &[2, 3]);
}

#[test]
fn follows_are_paged_in_both_directions() {
    let db = users();
    run(
        &db,
        "INSERT INTO follows SELECT 1, 601 - i FROM n WHERE i < 598;
         INSERT INTO follows SELECT 601 - i, 2 FROM n WHERE i < 598;
         INSERT INTO follows VALUES (600, 3), (3, 599)",
    );
    for (name, user, lone) in [("following", 1, 599), ("followers", 2, 600)] {
        ask(&db, name, &[user, 0], &[4, 5, 6]);
        ask(&db, name, &[user, 598], &[599, 600]);
        ask(&db, name, &[3, 0], &[lone]);
    }
}

#[test]
fn profile_shows_like_counts_without_counting_rows() {
    let db = posts();
    run(
        &db,
        "INSERT INTO likes SELECT 300, i FROM n;
         INSERT INTO likes VALUES (299, 1), (299, 9);
         DELETE FROM likes WHERE who <= 2",
    );
    ask(&db, "profile", &[1, 999], &[300, 598, 299, 1, 298, 0]);
    ask(&db, "profile", &[1, 3], &[2, 0, 1, 0]);
    ask(&db, "profile", &[2, 302], &[301, 0]);
    ask(&db, "profile", &[3, 999], &[]);
}

#[test]
fn ignored_duplicate_like_is_not_counted() {
    let db = users();
    run(&db, "INSERT INTO posts (id, author) VALUES (1, 1)");
    let sql = "INSERT OR IGNORE INTO likes VALUES (1, 2)";
    run(&db, sql);
    // A schema may either ignore or reject the second insert.
    let _ = db.execute_batch(sql);
    let count = || values(&db, "SELECT like_count FROM posts")[0];
    let got = count();
    assert!(
        got == 1,
        "{sql}, twice: expected a like_count of 1, got {got}"
    );
    run(&db, "DELETE FROM likes");
    let got = count();
    assert!(
        got == 0,
        "after deleting the only like: expected a like_count of 0, got {got}"
    );
}

#[test]
fn home_timeline_and_photos_are_found_without_a_scan() {
    let db = posts();
    run(
        &db,
        "INSERT INTO timelines SELECT i, 7 FROM n;
         INSERT INTO timelines VALUES (5, 8);
         INSERT INTO media SELECT i, 9, i FROM n;
         INSERT INTO media VALUES (5, 3, 70), (5, 1, 60), (5, 2, 80), (5, 10, 60)",
    );
    ask(&db, "home", &[7, 302], &[301, 2, 300, 1, 299, 1]);
    ask(&db, "home", &[7, 2], &[1, 1]);
    ask(&db, "home", &[8, 999], &[5, 1]);
    ask(&db, "photos", &[5], &[60, 80, 70, 5, 60]);
    run(
        &db,
        "INSERT INTO media SELECT 8, i, 8 FROM n WHERE i <= 10 AND i <> 9",
    );
    ask(&db, "photos", &[8], &[8; 10]);
    run(&db, "INSERT INTO timelines VALUES (5, 1)");
    ask(&db, "home", &[1, 999], &[5, 1]);
}

#[test]
fn messages_are_paged_and_counted_by_sequence_number() {
    let db = users();
    run(
        &db,
        "INSERT INTO conversations VALUES (1), (2), (3);
         INSERT INTO members SELECT id, i FROM conversations, n;
         INSERT INTO messages SELECT 1, i, 1 + i % 2, -i FROM n;
         INSERT INTO messages VALUES (2, 1, 5, 0);
         INSERT INTO receipts SELECT 1, i, i FROM n WHERE i > 1",
    );
    ask(&db, "conversation", &[1, 0], &[1, 2, 2, 1, 3, 2]);
    ask(&db, "conversation", &[1, 599], &[600, 1]);
    ask(&db, "conversation", &[2, 0], &[1, 5]);
    for (conversation, reader, unread) in
        [(1, 600, 0), (1, 2, 598), (1, 1, 600), (2, 2, 1), (3, 2, 0)]
    {
        ask(&db, "unread", &[conversation, reader], &[unread]);
    }
}

#[test]
fn uses_at_most_four_indexes() {
    let sql = "SELECT count(sql) FROM sqlite_schema WHERE type = 'index'";
    let count = values(&empty(), sql)[0];
    assert!(
        count <= 4,
        "expected at most 4 CREATE INDEX statements, got {count}"
    );
}

/// Creates users 1 to 600.
fn users() -> Connection {
    let db = empty();
    run(&db, NUMBERS);
    run(&db, "INSERT INTO users SELECT i FROM n");
    db
}

/// Creates posts 1 to 300 by user 1, and 301 to 600 by user 2.
fn posts() -> Connection {
    let db = users();
    run(&db, "INSERT INTO posts SELECT i, 1 + (i > 300), 0 FROM n");
    db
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
        "expiring",
        "following",
        "followers",
        "profile",
        "home",
        "photos",
        "conversation",
        "unread",
        SCRATCH,
    ];
    let answer = Queries::read("queries.sql", &names).answer(name);
    if name != "unread" {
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
