//! Tests the behavior that Linux, macOS and Windows have in common.

use std::time::Duration;

use backlings_base::supervise::{ExitKind, LimitExceeded, Termination};

use crate::fixture::workload;
use crate::support::{run, run_until};

#[test]
fn the_cpu_limit_covers_child_processes() {
    let mut job = workload("spin in a child");
    job.limits.cpu = Some(Duration::from_millis(500));
    let ended = run(&job).termination;
    assert!(
        matches!(ended, Termination::Exceeded(LimitExceeded::Cpu(_))),
        "{ended:?}"
    );
}

#[test]
fn the_memory_limit_covers_child_processes() {
    let mut job = workload("allocate in a child");
    job.limits.memory = Some(64 << 20);
    let ended = run(&job).termination;
    assert!(
        matches!(ended, Termination::Exceeded(LimitExceeded::Memory(_))),
        "{ended:?}"
    );
}

#[test]
fn a_blocked_job_hits_the_idle_timeout() {
    let mut job = workload("block");
    job.limits.cpu = Some(Duration::from_secs(1));
    let ended = run(&job).termination;
    assert!(
        matches!(ended, Termination::Exceeded(LimitExceeded::Idle(_))),
        "{ended:?}"
    );
}

#[test]
fn a_leftover_process_is_killed_and_the_scratch_directory_is_removed() {
    let dir = tempfile::tempdir().unwrap();
    let mut job = workload("leave a child");
    (job.dir, job.scratch) = (dir.path().into(), Some(dir.path().into()));
    let outcome = run(&job);
    assert_eq!(outcome.termination, Termination::Exited(ExitKind::Code(0)));
    assert_ne!(outcome.left_behind, 0);
    assert_eq!(dir.path().read_dir().unwrap().count(), 0);
}

#[test]
fn a_job_can_be_canceled() {
    let outcome = run_until(&workload("block"), 1);
    assert_eq!(outcome.termination, Termination::Cancelled);
}
