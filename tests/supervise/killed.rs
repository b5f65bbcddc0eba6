//! Tests cleanup after backlings itself is killed. This test binary runs in a child process as a
//! stand-in for backlings.

use std::io::{BufRead as _, BufReader, Lines, Write as _};
use std::os::unix::process::CommandExt as _;
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Stdio};

use backlings_base::supervise::Cancel;

use crate::support::{Marker, eventually, set, sh, supervisor};

/// The environment variable with the script that [`as_harness`] runs.
const SCRIPT: &str = "BACKLINGS_TEST_SCRIPT";
/// The environment variable with the parent of the scratch directory.
const SCRATCH: &str = "BACKLINGS_TEST_SCRATCH";

/// Supervises a job, as backlings would, when started by [`Harness::start`].
#[test]
#[ignore = "runs as a child process of the other tests in this file"]
fn as_harness() {
    let (Ok(script), Some(scratch)) = (std::env::var(SCRIPT), std::env::var_os(SCRATCH)) else {
        return;
    };
    // These signals are inherited as ignored when a shell starts the tests in the background.
    for signal in [libc::SIGHUP, libc::SIGINT, libc::SIGQUIT] {
        // SAFETY: restoring the default disposition installs no handler.
        unsafe { libc::signal(signal, libc::SIG_DFL) };
    }
    let mut job = sh(&script);
    job.scratch = Some(scratch.into());
    let mut sink = |_, chunk: &[u8]| {
        let mut out = std::io::stdout();
        out.write_all(chunk).and_then(|()| out.flush()).unwrap();
    };
    supervisor().run(&job, &Cancel::new(), &mut sink).unwrap();
}

/// A child process that stands in for backlings.
struct Harness {
    process: Child,
    /// Keeps the pipe open so that the process doesn't fail on its next write.
    _lines: Lines<BufReader<ChildStdout>>,
    /// The lines that end with `up`.
    ups: Vec<String>,
    marker: Marker,
    scratch: tempfile::TempDir,
}

impl Harness {
    /// Starts the process and waits until its job has printed `ups` lines that end with `up`.
    fn start(script: &str, ups: usize) -> Self {
        let scratch = tempfile::tempdir().unwrap();
        let mut job = sh("");
        let marker = Marker::on(&mut job);
        set(&mut job, SCRIPT, script);
        set(&mut job, SCRATCH, scratch.path());
        let mut process = Command::new(std::env::current_exe().unwrap())
            .args(["killed::as_harness", "--ignored", "--exact", "--nocapture"])
            .envs(
                job.env
                    .into_iter()
                    .filter_map(|(name, value)| Some((name, value?))),
            )
            .stdout(Stdio::piped())
            .process_group(0)
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(process.stdout.take().unwrap()).lines();
        let output = lines.by_ref().map(Result::unwrap);
        let ups: Vec<String> = output
            .filter(|line| line.ends_with("up"))
            .take(ups)
            .collect();
        Self {
            process,
            _lines: lines,
            ups,
            marker,
            scratch,
        }
    }

    /// Sends a fatal signal to the whole process group, as a terminal or shell would, and waits
    /// until everything is cleaned up.
    fn end(mut self, signal: &str) {
        assert!(!is_empty(self.scratch.path()));
        // Poll, because a process briefly shows an empty environment during `exec`.
        eventually("the harness, the reaper and the job to start", || {
            self.marker.alive().len() >= 3
        });
        kill(signal, &format!("-{}", self.process.id()));
        self.process.wait().unwrap();
        eventually("all processes to exit", || self.marker.alive().is_empty());
        eventually("the scratch directory to be removed", || {
            is_empty(self.scratch.path())
        });
    }
}

fn kill(signal: &str, target: &str) {
    let sent = Command::new("kill").args([signal, "--", target]).status();
    assert!(sent.unwrap().success());
}

fn is_empty(dir: &Path) -> bool {
    std::fs::read_dir(dir).unwrap().next().is_none()
}

#[test]
fn a_simple_job_dies_with_backlings() {
    Harness::start("touch \"$TMPDIR/file\"; echo up; sleep 1000", 1).end("-KILL");
}

#[test]
fn a_job_that_ignores_signals_dies_with_backlings() {
    Harness::start(
        "trap '' HUP INT TERM PIPE; echo up; while :; do sleep 1000; done",
        1,
    )
    .end("-KILL");
}

#[test]
fn daemons_and_new_sessions_die_with_backlings() {
    let script = "setsid sh -c 'echo up; sleep 1000' &
        (setsid sh -c 'sh -c \"echo up; sleep 1000; :\" & exit' &)
        echo up; sleep 1000; :";
    Harness::start(script, 3).end("-KILL");
}

#[test]
fn a_job_with_endless_output_dies_with_backlings() {
    Harness::start("echo up; exec yes", 1).end("-KILL");
}

#[test]
fn other_fatal_signals_also_trigger_cleanup() {
    for signal in ["-TERM", "-HUP", "-INT", "-QUIT", "-ABRT"] {
        Harness::start("echo up; sleep 1000; :", 1).end(signal);
    }
}

#[test]
fn the_job_dies_even_if_the_reaper_is_killed() {
    let mut harness = Harness::start("echo $PPID up; exec sleep 1000", 1);
    // Stop the harness so that it can't be the one that kills the job.
    kill("-STOP", &harness.process.id().to_string());
    let reaper = harness.ups[0].split_whitespace().rev().nth(1).unwrap();
    kill("-KILL", reaper);
    eventually("the job to exit", || harness.marker.alive().len() == 1);
    harness.process.kill().unwrap();
    harness.process.wait().unwrap();
}

/// Checks for leaks in an otherwise idle process when started by the test below.
#[test]
#[ignore = "runs as a child process of the other tests in this file"]
fn as_leak_checker() {
    if std::env::var_os("BACKLINGS_TEST_LEAK_CHECK").is_none() {
        return;
    }
    let open = || std::fs::read_dir("/proc/self/fd").unwrap().count();
    let before = open();
    for script in [
        "exit 0",
        "kill -9 $$",
        "sleep 1000 & exit 0",
        "kill -9 $PPID; sleep 1000",
    ] {
        let cancel = Cancel::new();
        let _ = supervisor().run(&sh(script), &cancel, &mut |_, _| {});
        assert_eq!(open(), before, "open files after {script}");
    }
    let children =
        std::fs::read_to_string(format!("/proc/self/task/{}/children", std::process::id()));
    assert_eq!(children.unwrap(), "", "children of the main thread");
    // SAFETY: `waitpid` accepts a null status pointer.
    let waited = unsafe { libc::waitpid(-1, std::ptr::null_mut(), libc::WNOHANG) };
    assert_eq!(waited, -1, "a child was not reaped");
}

#[test]
fn jobs_leak_no_file_descriptors_or_zombies() {
    let mut command = Command::new(std::env::current_exe().unwrap());
    command
        .args([
            "killed::as_leak_checker",
            "--ignored",
            "--exact",
            "--nocapture",
        ])
        .env("BACKLINGS_TEST_LEAK_CHECK", "1");
    let output = command.output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert!(String::from_utf8_lossy(&output.stdout).contains("1 passed"));
}

#[test]
fn starting_the_reaper_manually_is_a_usage_error() {
    let reaper = env!("CARGO_BIN_EXE_backlings");
    let output = Command::new(reaper)
        .args(["__reaper", "", "much", ""])
        .stdin(Stdio::null())
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("by hand"));
}
