//! Tests the creation and removal of a job's scratch directory.

use std::path::Path;
use std::time::Duration;

use backlings_base::supervise::{ExitKind, Job, SuperviseError, Termination};

use crate::support::{program, run, run_until, set, sh, try_run};

/// Returns a job that creates files in its scratch directory, makes some of them inaccessible and
/// then runs `what`.
fn messy(parent: &Path, what: &str) -> Job {
    let mut job = sh(&format!(
        "cd \"$TMPDIR\" && mkdir -p a/b && touch a/b/c && chmod 0 a && echo up; {what}"
    ));
    job.scratch = Some(parent.to_owned());
    job
}

fn assert_empty(parent: &Path) {
    assert_eq!(std::fs::read_dir(parent).unwrap().flatten().count(), 0);
}

#[test]
fn each_job_gets_a_private_directory_through_the_temp_variables() {
    let dir = tempfile::tempdir().unwrap();
    let parent = dir.path().join("made/if missing");
    let mut job = sh(r#"ls -ld "$TMPDIR" | cut -c1-10; echo "$TMPDIR"; echo "$TMP"; echo "$TEMP""#);
    job.scratch = Some(parent.clone());
    let [first, second] = [run(&job), run(&job)].map(|outcome| outcome.stdout.text());
    let lines: Vec<&str> = first.lines().collect();
    assert_eq!(lines[0], "drwx------");
    assert_eq!(Path::new(lines[1]).parent(), Some(&*parent));
    assert_eq!((lines[2], lines[3]), (lines[1], lines[1]));
    assert_ne!(first, second);
    assert_empty(&parent);
}

#[test]
fn the_directory_is_removed_however_the_job_ends() {
    let dir = tempfile::tempdir().unwrap();
    let parent = dir.path();
    assert_eq!(
        run(&messy(parent, "exit 1")).termination,
        Termination::Exited(ExitKind::Code(1))
    );
    assert_empty(parent);
    assert_eq!(
        run(&messy(parent, "kill -9 $$")).termination,
        Termination::Exited(ExitKind::Signal(9))
    );
    assert_empty(parent);
    assert_eq!(
        run_until(&messy(parent, "sleep 1000"), 1).termination,
        Termination::Cancelled
    );
    assert_empty(parent);
    let mut flood = messy(parent, "yes");
    flood.limits.max_output = 1 << 20;
    assert_eq!(run(&flood).termination, Termination::TooMuchOutput);
    assert_empty(parent);
    let mut slow = messy(parent, "sleep 1000");
    slow.limits.wall = Duration::from_millis(200);
    assert_eq!(run(&slow).termination, Termination::TimedOut);
    assert_empty(parent);
    assert!(try_run(&messy(parent, "kill -9 $PPID; sleep 1000")).is_err());
    assert_empty(parent);
}

#[test]
fn a_job_that_fails_to_start_leaves_no_directory() {
    let dir = tempfile::tempdir().unwrap();
    let mut job = program("/nowhere/at/all");
    job.scratch = Some(dir.path().to_owned());
    assert!(matches!(
        try_run(&job),
        Err(SuperviseError::NotFound { .. })
    ));
    assert_empty(dir.path());
}

#[test]
fn an_explicit_tmpdir_takes_precedence() {
    let dir = tempfile::tempdir().unwrap();
    let mut job = sh("echo \"$TMPDIR\"");
    job.scratch = Some(dir.path().to_owned());
    set(&mut job, "TMPDIR", "/elsewhere");
    assert_eq!(run(&job).stdout.text(), "/elsewhere\n");
}

#[test]
fn the_error_names_an_unusable_parent_directory() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let mut job = sh("exit 0");
    job.scratch = Some(file.path().to_owned());
    match try_run(&job) {
        Err(error @ SuperviseError::Io { .. }) => {
            assert!(error.to_string().contains(&*file.path().to_string_lossy()))
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_job_started_in_the_parent_runs_in_its_scratch_directory() {
    let dir = tempfile::tempdir().unwrap();
    let parent = dir.path().canonicalize().unwrap();
    let mut job = sh(r#"echo litter >litter; pwd; echo "$TMPDIR""#);
    job.scratch = Some(parent.clone());
    job.dir = parent.clone();
    let output = run(&job).stdout.text();
    let lines: Vec<&str> = output.lines().collect();
    assert_eq!(lines[0], lines[1]);
    assert_eq!(Path::new(lines[0]).parent(), Some(&*parent));
    assert_empty(&parent);
}
