use database_lab::{Database, Outcome, Script, same};
use learner_files::Queries;

/// Jobs 1 to 5 are available, in that order.
const SCHEMA: &str = include_str!("schema.sql");
const EXPIRE_LEASES: &str = "UPDATE jobs SET run_at = now() - interval '10 years'";
const OTHER_JOBS: &str =
    r"SELECT string_agg(jobs::text, E'\n' ORDER BY id) FROM jobs WHERE id <> 1";

fn script(name: &'static str) -> Script {
    Script::single(
        &Queries::read("queue.sql", &["claim", "complete", "fail"]),
        name,
    )
}

fn claim(limit: i32) -> Script {
    script("claim").integer(limit)
}

fn report(name: &'static str, id: i64, attempt: i32) -> Script {
    script(name).bigint(id).integer(attempt)
}

fn ids(mut jobs: Outcome) -> String {
    jobs.0.iter_mut().for_each(|row| row.truncate(1));
    jobs.sorted()
}

/// Checks that a call returns `expected`, and postpones job 1 and no other.
fn expect_delay(db: &Database, call: &Script, expected: &str, seconds: i32) {
    let (what, others) = (call.label(), db.text(OTHER_JOBS));
    let before = db.text("SELECT now()");
    same(
        &format!("{what} returns the wrong rows"),
        db.call(call).text(),
        expected,
    );
    let is_exact = db.text(&format!(
        "SELECT run_at - interval '{seconds} s' BETWEEN '{before}' AND now() FROM jobs WHERE id = 1"
    ));
    if is_exact != "t" {
        let delay =
            db.text("SELECT round(extract(epoch FROM run_at - now())) FROM jobs WHERE id = 1");
        println!("Seconds until job 1 is due: {delay}");
        panic!("after {what}, the job's run_at is not {seconds} seconds from now");
    }
    expect_other_jobs(db, &what, &others);
}

/// Prints the first row that has changed. Its time varies, so it stays out of the failure message.
fn expect_other_jobs(db: &Database, what: &str, before: &str) {
    let after = db.text(OTHER_JOBS);
    let old_rows = before.lines().chain(["no row"]);
    let new_rows = after.lines().chain(["no row"]);

    if let Some((old, new)) = old_rows.zip(new_rows).find(|(old, new)| old != new) {
        println!("The columns are (id, payload, run_at, attempts).");
        println!("expected: {old}\ngot:      {new}");
        panic!("{what} changes other jobs");
    }
}

#[test]
fn claims_the_earliest_available_jobs() {
    let db = Database::new(SCHEMA);
    db.run(
        "TRUNCATE jobs;
         INSERT INTO jobs SELECT id, '', now() + minutes * interval '1 minute', id % 2
         FROM (VALUES (4, -2), (1, 5), (2, 0), (3, -2), (5, -9)) due (id, minutes)",
    );
    let mut what = String::from("jobs 1 to 5 are due in 5, 0, -2, -2 and -9 minutes");
    for (limit, expected) in [(0, "no rows"), (2, "3, 5"), (9, "2, 4"), (9, "no rows")] {
        what += &format!("\nthen claim({limit})");
        // An index scan would break ties by ID even if the query didn't ask for that.
        let worker = db.start_after("SET enable_indexscan = off", &claim(limit));
        same(
            &format!("{what} takes the wrong jobs"),
            ids(worker.finish()),
            expected,
        );
    }
}

#[test]
fn expired_lease_is_claimed_again_until_attempts_run_out() {
    let db = Database::new(SCHEMA);
    for attempt in 1..=3 {
        expect_delay(&db, &claim(1), &format!("(1, email 1, {attempt})"), 60);
        db.run(EXPIRE_LEASES);
    }
    same(
        "claim(1) takes the wrong job after job 1 has had 3 attempts",
        ids(db.call(&claim(1))),
        2,
    );
    same(
        "claim changes the number of jobs",
        db.text("SELECT count(*) FROM jobs"),
        5,
    );
}

#[test]
fn locked_jobs_are_skipped() {
    let db = Database::new(SCHEMA);
    let _other = db.session("BEGIN; SELECT FROM jobs WHERE id IN (1, 3) FOR SHARE");
    let worker = db.start(&claim(2));
    assert!(
        !worker.is_waiting(),
        "claim waits for a job that another session has locked"
    );
    same(
        "claim(2) takes the wrong jobs while jobs 1 and 3 are locked",
        ids(worker.finish()),
        "2, 4",
    );
}

#[test]
fn large_claim_skips_a_long_run_of_locked_jobs() {
    let db = Database::new(SCHEMA);
    db.run("INSERT INTO jobs SELECT id, '' FROM generate_series(6, 2200) id");
    let _other = db.session("BEGIN; SELECT FROM jobs WHERE id <= 2000 FOR UPDATE");
    let worker = db.start(&claim(150));
    assert!(
        !worker.is_waiting(),
        "claim waits for a job that another session has locked"
    );
    same(
        "claim(150) takes the wrong number of jobs while the first 2000 of 2200 are locked",
        worker.finish().0.len(),
        150,
    );
}

#[test]
fn concurrent_workers_get_different_jobs() {
    for pause in ["BEFORE UPDATE ON jobs", "AFTER UPDATE ON jobs"] {
        let db = Database::new(SCHEMA);
        let first = db.start_paused(pause, &claim(2));
        let second = db.start(&claim(2));
        assert!(
            !second.is_waiting(),
            "claim waits for another worker's claim to commit"
        );
        db.resume();
        let jobs = Outcome([first.finish().0, second.finish().0].concat());
        same(
            "two workers each claim 2 of jobs 1 to 5 at the same time, and get the wrong jobs",
            ids(jobs),
            "1, 2, 3, 4",
        );
    }
}

#[test]
fn claim_locks_only_the_jobs_that_it_claims() {
    let db = Database::new(SCHEMA);
    db.run(
        "UPDATE jobs SET attempts = 3 WHERE id = 1;
         UPDATE jobs SET run_at = now() + interval '1 hour' WHERE id = 3",
    );
    let worker = db.start_paused("AFTER UPDATE ON jobs", &claim(2));
    let unlocked = db.text("SELECT id FROM jobs ORDER BY id FOR UPDATE SKIP LOCKED");
    db.resume();
    let what = "when job 1 has had 3 attempts and job 3 isn't due, claim(2)";
    same(
        &format!("{what} takes the wrong jobs"),
        ids(worker.finish()),
        "2, 4",
    );
    same(
        &format!("{what} leaves the wrong jobs unlocked"),
        unlocked,
        "1, 3, 5",
    );
}

#[test]
fn complete_deletes_only_its_job() {
    let db = Database::new(SCHEMA);
    db.run(
        "UPDATE jobs SET attempts = 1;
         INSERT INTO jobs VALUES (5000000000, '', now() + interval '1 minute', 3)",
    );
    for (when, id, attempt, expected) in [
        ("during the lease", 5_000_000_000, 3, "5000000000"),
        ("after the lease expired", 2, 1, "2"),
        ("for a deleted job", 2, 1, "no rows"),
    ] {
        let call = report("complete", id, attempt);
        same(
            &format!("{} returns the wrong rows {when}", call.label()),
            db.call(&call).text(),
            expected,
        );
    }
    same(
        "the wrong jobs remain after jobs 2 and 5000000000 are completed",
        db.text("SELECT id FROM jobs ORDER BY id"),
        "1, 3, 4, 5",
    );
}

#[test]
fn fail_schedules_a_retry() {
    let db = Database::new(SCHEMA);
    for (attempt, lease) in [(1, 60), (2, -60), (3, 60)] {
        db.run(&format!(
            "UPDATE jobs SET attempts = {attempt}, run_at = now() + interval '{lease} s'"
        ));
        expect_delay(&db, &report("fail", 1, attempt), "1", 300 * attempt);
        let job = db.text("SELECT payload, attempts FROM jobs WHERE id = 1");
        same(
            "fail changes the job's payload or attempts",
            job,
            format!("(email 1, {attempt})"),
        );
    }
    same(
        "fail returns a row for a deleted job",
        db.call(&report("fail", 5_000_000_000, 3)).text(),
        "no rows",
    );
}

#[test]
fn job_belongs_to_the_worker_that_claimed_it_last() {
    for name in ["complete", "fail"] {
        for (ending, expected, reclaimed) in [("COMMIT", "no rows", 5), ("ROLLBACK", "1", 0)] {
            let db = Database::new(&format!("{SCHEMA} UPDATE jobs SET attempts = 1"));
            let mut rival =
                db.session("BEGIN; UPDATE jobs SET attempts = 2, run_at = '2100-01-01'");
            let stalled = db.start(&report(name, 1, 1));
            rival.run(ending);
            let what = format!(
                "another worker claims every job (attempt 2) in a transaction\n\
                 {name}(1, 1) starts\nthe other worker runs {ending}"
            );
            same(
                &format!("{what}\n{name} returns the wrong rows"),
                stalled.finish().text(),
                expected,
            );
            let leased = db.text("SELECT count(*) FROM jobs WHERE run_at = '2100-01-01'");
            same(
                &format!("{what}\nthe other worker has the wrong number of leases"),
                leased,
                reclaimed,
            );
        }
    }
}

#[test]
#[ignore]
fn serve_until_stopped() {
    Database::public(SCHEMA)
        .serve("The table `jobs` is loaded. Open psql twice to act as two workers.");
}
