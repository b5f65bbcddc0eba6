//! Tests that no process started by a job outlives the job.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

use backlings_base::supervise::{Cancel, ExitKind, Job, SuperviseError, Termination};

use crate::support::{Marker, eventually, run, run_until, set, sh, supervisor, try_run};

const DONE: Termination = Termination::Exited(ExitKind::Code(0));

/// Asserts that the script exits on its own and that the reaper then kills `left` leftover
/// processes.
fn assert_leftovers(script: &str, left: usize) {
    let mut job = sh(script);
    let marker = Marker::on(&mut job);
    let outcome = run(&job);
    marker.assert_gone();
    assert_eq!(
        (outcome.termination, outcome.left_behind),
        (DONE, left),
        "{script}"
    );
}

#[test]
fn a_grandchild_that_holds_stdout_open_does_not_block_the_job() {
    assert_leftovers("sleep 1000 & echo done", 1);
}

#[test]
fn a_grandchild_in_a_new_session_is_killed() {
    assert_leftovers("setsid sleep 1000 < /dev/null > /dev/null 2>&1 &", 1);
}

#[test]
fn an_orphaned_daemon_is_killed() {
    assert_leftovers(
        "setsid sh -c 'sleep 1000 & exit 0' < /dev/null > /dev/null 2>&1",
        1,
    );
}

#[test]
fn a_process_that_the_program_has_killed_is_not_counted_while_it_dies() {
    // With this many, some haven't been scheduled again by the time the program exits.
    let start = "for _ in $(seq 100); do nice -n 19 sleep 1000 & pids=\"$pids $!\"; done";
    assert_leftovers(&format!("exec > /dev/null 2>&1; {start}; kill -9 $pids"), 0);
}

#[test]
fn a_process_that_exits_within_the_grace_period_is_captured_and_not_counted() {
    // Retry, because on a busy machine the grace period may end before the process is scheduled.
    let job = sh("{ sleep 0.02; echo late; } & echo early");
    let in_time = |outcome: backlings_base::supervise::Outcome| {
        outcome.left_behind == 0 && outcome.stdout.text() == "early\nlate\n"
    };
    assert!((0..100).any(|_| in_time(run(&job))));
}

/// Returns a job that spawns a tree of `2^(depth + 1) - 1` shells across several sessions. Each
/// shell prints one line.
fn tree(depth: usize) -> Job {
    let script = r#"echo up
        if [ "$DEPTH" -gt 0 ]; then
            DEPTH=$((DEPTH - 1)) setsid sh -c "$TREE" &
            DEPTH=$((DEPTH - 1)) sh -c "$TREE" &
        fi
        sleep 1000; :"#;
    let mut job = sh(script);
    set(&mut job, "TREE", script);
    set(&mut job, "DEPTH", depth.to_string());
    job
}

#[test]
fn cancellation_kills_the_whole_process_tree() {
    let mut job = tree(4);
    let marker = Marker::on(&mut job);
    let outcome = run_until(&job, 31);
    marker.assert_gone();
    assert_eq!(
        (outcome.termination, outcome.left_behind),
        (Termination::Cancelled, 0)
    );
}

#[test]
fn a_growing_tree_is_killed_at_the_deadline() {
    let mut job = tree(5);
    job.limits.wall = Duration::from_millis(30);
    let marker = Marker::on(&mut job);
    assert_eq!(run(&job).termination, Termination::TimedOut);
    marker.assert_gone();
}

#[test]
fn a_process_that_keeps_respawning_is_killed() {
    // Each process starts its successor in a new session and exits. If the test fails, deleting the
    // file stops the chain.
    let file = tempfile::NamedTempFile::new().unwrap();
    let link = r#"[ -e "$FILE" ] && setsid sh -c "$LINK" & exit 0"#;
    let mut job = sh(link);
    set(&mut job, "LINK", link);
    set(&mut job, "FILE", file.path());
    let marker = Marker::on(&mut job);
    assert_eq!(run(&job).termination, DONE);
    marker.assert_gone();
}

#[test]
fn the_output_limit_applies_to_a_job_that_has_already_exited() {
    let mut job = sh("echo first; head -c 2000 /dev/zero; head -c 2000 /dev/zero >&2");
    job.limits.max_output = 4000;
    let marker = Marker::on(&mut job);
    let mut seen = 0;
    let mut sink = |_, chunk: &[u8]| {
        seen += chunk.len();
        eventually("all processes to exit", || marker.alive().is_empty());
    };
    let outcome = supervisor().run(&job, &Cancel::new(), &mut sink).unwrap();
    assert_eq!(
        (outcome.termination, seen),
        (Termination::TooMuchOutput, 4006)
    );
}

#[test]
fn stopped_processes_are_killed_too() {
    let mut job = sh("sh -c 'echo up; kill -STOP $$' & sleep 0; wait");
    let marker = Marker::on(&mut job);
    assert_eq!(run_until(&job, 1).termination, Termination::Cancelled);
    marker.assert_gone();
}

#[test]
fn killing_the_reaper_is_an_error_and_kills_the_process_group() {
    let mut job = sh("sleep 1000 & kill -KILL $PPID; sleep 1000");
    let marker = Marker::on(&mut job);
    match try_run(&job) {
        Err(error @ SuperviseError::Io { .. }) => {
            assert!(error.to_string().contains("`/bin/sh`"))
        }
        other => panic!("{other:?}"),
    }
    eventually("all processes to exit", || marker.alive().is_empty());
}

#[test]
fn a_panicking_sink_leaves_no_processes() {
    let mut job = sh("setsid sh -c 'echo up; sleep 1000' & sleep 1000");
    let marker = Marker::on(&mut job);
    let mut sink = |_, _: &[u8]| panic!("on purpose");
    assert!(
        catch_unwind(AssertUnwindSafe(|| supervisor().run(
            &job,
            &Cancel::new(),
            &mut sink
        )))
        .is_err()
    );
    marker.assert_gone();
}
