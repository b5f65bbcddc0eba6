//! Tests the resource limits that the kernel enforces, and CPU time accounting.

use std::time::Duration;

use backlings_base::supervise::{Cancel, ExitKind, Supervisor, Termination};

use crate::fixture::{WORK, workload};
use crate::support::{run, set, sh};

#[test]
fn the_file_size_limit_is_enforced() {
    let dir = tempfile::tempdir().unwrap();
    let mut job = sh("exec head -c 3000000 /dev/zero > file");
    job.dir = dir.path().to_owned();
    job.limits.file_size = Some(1_000_000);
    assert_eq!(
        run(&job).termination,
        Termination::Exited(ExitKind::Signal(libc::SIGXFSZ))
    );
    assert_eq!(dir.path().join("file").metadata().unwrap().len(), 1_000_000);
}

#[test]
fn the_file_size_limit_does_not_apply_to_output() {
    let mut job = sh("head -c 3000000 /dev/zero");
    (job.limits.file_size, job.limits.kept_output) = (Some(1000), 0);
    let outcome = run(&job);
    assert_eq!(outcome.termination, Termination::Exited(ExitKind::Code(0)));
    assert_eq!(outcome.stdout.dropped, 3_000_000);
}

#[test]
fn only_requested_limits_are_set_and_they_cannot_be_raised() {
    let mut job = sh("ulimit -Hf; ulimit -Sf; ulimit -Hc; ulimit -Sc");
    job.limits.file_size = Some(512 << 10);
    // The unit is 512 or 1,024 bytes, depending on the shell.
    let shown = run(&job).stdout.text();
    assert!(
        ["1024\n1024\n0\n0\n", "512\n512\n0\n0\n"].contains(&&*shown),
        "{shown}"
    );
    let show = "ulimit -Sv; ulimit -Sf";
    let own = std::process::Command::new("/bin/sh")
        .args(["-c", show])
        .output()
        .unwrap();
    let mut job = sh(show);
    job.limits.memory = Some(1 << 30);
    assert_eq!(run(&job).stdout.head, own.stdout);
}

#[test]
fn a_low_soft_limit_on_open_files_is_raised() {
    // Lowering our own limit would affect the other tests, so a script lowers it for the reaper.
    let dir = tempfile::tempdir().unwrap();
    let reaper = dir.path().join("reaper");
    let mut install = sh(
        r#"printf '#!/bin/sh\nulimit -Sn 256; exec "$BACKLINGS" "$@"\n' >"$REAPER"
        chmod +x "$REAPER""#,
    );
    set(&mut install, "REAPER", &reaper);
    run(&install);
    let mut job = sh("ulimit -Sn");
    set(&mut job, "BACKLINGS", env!("CARGO_BIN_EXE_backlings"));
    let outcome = Supervisor::new(reaper).run(&job, &Cancel::new(), &mut |_, _| {});
    let files: u64 = outcome.unwrap().stdout.text().trim().parse().unwrap();
    assert!(files >= 1024, "{files}");
}

#[test]
fn cpu_time_includes_children_and_excludes_sleep() {
    let idle = run(&sh("sleep 1")).cpu;
    assert!(idle < Duration::from_millis(500), "{idle:?}");
    let busy = run(&workload("work in a child, then work and be killed"));
    assert_eq!(
        busy.termination,
        Termination::Exited(ExitKind::Signal(libc::SIGXCPU))
    );
    // Neither process uses this much on its own.
    assert!(busy.cpu >= WORK * 3 / 2, "{:?}", busy.cpu);
}
