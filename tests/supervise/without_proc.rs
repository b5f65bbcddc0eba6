//! Tests the way of killing that macOS uses, which Linux falls back to if `/proc` is hidden.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use backlings_base::supervise::{Cancel, ExitKind, Stream, Supervisor, Termination};

use crate::skip::skip;
use crate::support::{Marker, eventually, program};

/// With `set -m`, bash starts each command in a new process group.
const GROUPS: &str = "set -m; sleep 1000 & (set -m; sleep 1000 & echo started; wait) &";

/// Runs a bash script under a reaper that can't see `/proc`, and asserts that nothing outlives it. The job is
/// canceled at its first output if it is expected to end that way.
fn assert_nothing_outlives(script: &str, expected: &Termination) {
    let hide_proc = "unshare -Urm sh -c 'mount -t tmpfs none /proc && exec \"$@\"' sh";
    let trial = Command::new("sh")
        .args(["-c", &format!("{hide_proc} true")])
        .output();
    if !trial.unwrap().status.success() {
        return skip("the sandbox test", "it needs user namespaces");
    }

    // Another thread's fork could keep the file open for writing, so a process of its own writes it.
    let dir = tempfile::tempdir().unwrap();
    let reaper = dir.path().join("reaper");
    let backlings = env!("CARGO_BIN_EXE_backlings");
    let code = format!("#!/bin/sh\nexec {hide_proc} '{backlings}' \"$@\"");
    let mut writer = Command::new("sh");
    writer.args(["-c", r#"printf '%s\n' "$1" >"$2""#, "sh", &code]);
    assert!(writer.arg(&reaper).status().unwrap().success());
    fs::set_permissions(&reaper, Permissions::from_mode(0o755)).unwrap();

    let mut job = program("/bin/bash");
    job.args = vec!["-c".into(), script.into()];
    let marker = Marker::on(&mut job);

    let cancel = Cancel::new();
    let mut sink = |_: Stream, _: &[u8]| {
        if *expected == Termination::Cancelled {
            cancel.cancel();
        }
    };
    let outcome = Supervisor::new(reaper)
        .run(&job, &cancel, &mut sink)
        .unwrap();

    assert_eq!(outcome.termination, *expected);
    eventually("the job's processes to die", || marker.alive().is_empty());
}

#[test]
fn cancellation_kills_every_process_group_of_the_job() {
    assert_nothing_outlives(&format!("{GROUPS} wait"), &Termination::Cancelled);
}

#[test]
fn the_process_groups_that_a_job_leaves_behind_are_killed() {
    assert_nothing_outlives(GROUPS, &Termination::Exited(ExitKind::Code(0)));
}
