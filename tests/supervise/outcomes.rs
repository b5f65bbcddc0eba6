//! Tests how jobs start, how they terminate and how their output is captured.

use std::sync::mpsc;
use std::thread;
use std::time::Duration;

use backlings_base::supervise::{
    Cancel, ExitKind, Stream, SuperviseError, Supervisor, Termination,
};

use crate::support::{program, run, run_until, set, sh, supervisor, try_run};

#[test]
fn the_exit_code_is_reported_and_streams_are_captured_separately() {
    let outcome = run(&sh("echo out; echo err >&2; exit 7"));
    assert_eq!(outcome.termination, Termination::Exited(ExitKind::Code(7)));
    assert_eq!(outcome.stdout.text(), "out\n");
    assert_eq!(outcome.stderr.text(), "err\n");
    assert_eq!(outcome.left_behind, 0);
    assert_eq!(
        run(&sh("exit 0")).termination,
        Termination::Exited(ExitKind::Code(0))
    );
    assert_eq!(
        run(&sh("exit 255")).termination,
        Termination::Exited(ExitKind::Code(255))
    );
}

#[test]
fn a_fatal_signal_is_reported() {
    assert_eq!(
        run(&sh("kill -SEGV $$")).termination,
        Termination::Exited(ExitKind::Signal(11))
    );
    assert_eq!(
        run(&sh("kill -KILL $$")).termination,
        Termination::Exited(ExitKind::Signal(9))
    );
}

#[test]
fn the_sink_receives_all_output_in_order_even_if_the_capture_is_truncated() {
    let mut job = sh("seq 1 20000; seq 1 3 >&2");
    job.limits.kept_output = 10;
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let mut sink = |stream, chunk: &[u8]| match stream {
        Stream::Out => out.extend_from_slice(chunk),
        Stream::Err => err.extend_from_slice(chunk),
    };
    let outcome = supervisor().run(&job, &Cancel::new(), &mut sink).unwrap();
    let expected: String = (1..=20000).map(|number| format!("{number}\n")).collect();
    assert_eq!(String::from_utf8(out).unwrap(), expected);
    assert_eq!(err, b"1\n2\n3\n");
    assert_eq!(outcome.stdout.head, b"1\n2\n3");
    assert_eq!(outcome.stdout.tail, b"0000\n");
    assert_eq!(outcome.stdout.dropped, expected.len() as u64 - 10);
    assert_eq!(outcome.stderr.dropped, 0);
}

#[test]
fn a_timeout_kills_the_job_and_keeps_its_partial_output() {
    let mut job = sh("trap '' TERM INT HUP; echo up; while :; do sleep 1000; done");
    job.limits.wall = Duration::from_secs(1);
    let outcome = run(&job);
    assert_eq!(outcome.termination, Termination::TimedOut);
    assert_eq!(outcome.stdout.text(), "up\n");
    assert_eq!(outcome.left_behind, 0);
    assert!(outcome.wall >= job.limits.wall);
}

#[test]
fn the_maximum_timeout_does_not_overflow() {
    let mut job = sh("exit 3");
    job.limits.wall = Duration::MAX;
    assert_eq!(
        run(&job).termination,
        Termination::Exited(ExitKind::Code(3))
    );
}

#[test]
fn one_token_cancels_several_jobs_from_another_thread() {
    let cancel = Cancel::new();
    let (up, ups) = mpsc::channel();
    thread::scope(|scope| {
        let jobs = [1, 2].map(|_| {
            let (up, cancel) = (up.clone(), &cancel);
            scope.spawn(move || {
                let mut sink = |_: Stream, _: &[u8]| up.send(()).unwrap();
                supervisor()
                    .run(&sh("echo up; sleep 1000"), cancel, &mut sink)
                    .unwrap()
            })
        });
        ups.recv().unwrap();
        ups.recv().unwrap();
        cancel.cancel();
        for job in jobs {
            assert_eq!(job.join().unwrap().termination, Termination::Cancelled);
        }
    });
}

#[test]
fn an_already_cancelled_job_is_never_started() {
    let cancel = Cancel::new();
    cancel.cancel();
    let nothing = Supervisor::new("/nowhere/reaper");
    let outcome = nothing.run(&program("/nowhere/program"), &cancel, &mut |_, _| {});
    assert_eq!(outcome.unwrap().termination, Termination::Cancelled);
}

#[test]
fn cancelling_a_finished_job_does_not_change_its_outcome() {
    let cancel = Cancel::new();
    let outcome = supervisor()
        .run(&sh("exit 4"), &cancel, &mut |_, _| {})
        .unwrap();
    cancel.cancel();
    assert_eq!(outcome.termination, Termination::Exited(ExitKind::Code(4)));
}

#[test]
fn endless_output_kills_the_job_and_the_capture_stays_bounded() {
    let mut job = sh("yes");
    (job.limits.max_output, job.limits.kept_output) = (4 << 20, 1000);
    let outcome = run(&job);
    assert_eq!(outcome.termination, Termination::TooMuchOutput);
    assert_eq!(outcome.stdout.head.len() + outcome.stdout.tail.len(), 1000);
    assert!(outcome.stdout.dropped >= (4 << 20) - 1000);
}

#[test]
fn the_output_limit_is_inclusive_and_covers_both_streams() {
    let mut job = sh("head -c 600 /dev/zero; head -c 400 /dev/zero >&2");
    job.limits.max_output = 1000;
    assert_eq!(
        run(&job).termination,
        Termination::Exited(ExitKind::Code(0))
    );
    job.limits.max_output = 999;
    assert_eq!(run(&job).termination, Termination::TooMuchOutput);
}

#[test]
fn variables_are_set_removed_and_otherwise_inherited() {
    let mut job = sh(r#"echo "$GIVEN|${HOME-none}|${PATH-none}""#);
    set(&mut job, "GIVEN", "a b\n=c");
    job.env.push(("HOME".into(), None));
    let path = std::env::var("PATH").unwrap();
    assert_eq!(run(&job).stdout.text(), format!("a b\n=c|none|{path}\n"));
}

#[test]
fn arguments_are_passed_unchanged() {
    use std::os::unix::ffi::OsStringExt as _;
    let mut job = sh(r#"printf '%s\n' "$@""#);
    job.args
        .extend(["name".into(), "".into(), "a b".into(), "__reaper".into()]);
    job.args.push(std::ffi::OsString::from_vec(vec![0xff]));
    assert_eq!(run(&job).stdout.head, b"\na b\n__reaper\n\xff\n");
}

#[test]
fn a_job_runs_in_its_working_directory_with_empty_stdin() {
    let dir = tempfile::tempdir().unwrap();
    let mut job = sh("pwd -P; cat; echo end");
    job.dir = dir.path().canonicalize().unwrap();
    assert_eq!(
        run(&job).stdout.text(),
        format!("{}\nend\n", job.dir.display())
    );
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs /proc")]
fn ignored_and_blocked_signals_are_reset_for_the_job() {
    // SAFETY: no test sends or handles this signal. Rust already ignores SIGPIPE.
    unsafe { libc::signal(libc::SIGUSR2, libc::SIG_IGN) };
    let outcome = thread::spawn(|| {
        let mut blocked = std::mem::MaybeUninit::uninit();
        // SAFETY: the set is filled in before it is used; only this thread's mask changes.
        unsafe {
            libc::sigfillset(blocked.as_mut_ptr());
            libc::pthread_sigmask(libc::SIG_BLOCK, blocked.as_ptr(), std::ptr::null_mut());
        }
        run(&sh("exec cat /proc/self/status"))
    });
    let status = outcome.join().unwrap().stdout.text();
    // The C library reserves signals 32 and 33 and doesn't allow changing them.
    let own = 0x1_8000_0000_u64;
    for field in ["SigBlk:", "SigIgn:", "SigCgt:"] {
        let line = status
            .lines()
            .find_map(|line| line.strip_prefix(field))
            .unwrap();
        assert_eq!(
            u64::from_str_radix(line.trim(), 16).unwrap() & !own,
            0,
            "{field} {line}"
        );
    }
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "needs /proc")]
fn a_job_is_a_session_leader_without_a_controlling_terminal() {
    let stat = run(&sh("exec cat /proc/self/stat")).stdout.text();
    let fields: Vec<&str> = stat
        .rsplit_once(')')
        .unwrap()
        .1
        .split_whitespace()
        .collect();
    let pid = stat.split_whitespace().next().unwrap();
    let [_state, _parent, group, session, terminal, ..] = fields[..] else {
        panic!("{stat}")
    };
    assert_eq!((group, session, terminal), (pid, pid, "0"));
}

#[test]
fn the_reaper_survives_termination_signals_from_the_job() {
    let job =
        sh("kill -TERM $PPID; kill -HUP $PPID; kill -INT $PPID; kill -QUIT $PPID; echo alive");
    let outcome = run(&job);
    assert_eq!(outcome.termination, Termination::Exited(ExitKind::Code(0)));
    assert_eq!(outcome.stdout.text(), "alive\n");
}

#[test]
fn a_job_that_stops_its_reaper_can_still_be_cancelled() {
    let outcome = run_until(&sh("kill -STOP $PPID; echo up; sleep 1000"), 1);
    assert_eq!(outcome.termination, Termination::Cancelled);
}

#[test]
fn the_error_names_a_missing_program() {
    match try_run(&program("/nowhere/at all")) {
        Err(error @ SuperviseError::NotFound { .. }) => {
            assert!(error.to_string().contains("`/nowhere/at all`"))
        }
        other => panic!("{other:?}"),
    }
}

/// Returns the message of the I/O error that `job` fails with.
fn error_message(job: &backlings_base::supervise::Job) -> String {
    match try_run(job) {
        Err(error @ SuperviseError::Io { .. }) => error.to_string(),
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_error_for_a_non_executable_file_suggests_a_fix() {
    let dir = tempfile::tempdir().unwrap();
    let tool = dir.path().join("tool");
    let mut make = sh("echo '#!/nowhere/interpreter' > tool");
    make.dir = dir.path().to_owned();
    run(&make);
    let plain = error_message(&program(&tool));
    assert!(
        plain.contains("chmod +x") && plain.contains("tool"),
        "{plain}"
    );
    std::fs::set_permissions(&tool, std::os::unix::fs::PermissionsExt::from_mode(0o755)).unwrap();
    let interpreter = error_message(&program(&tool));
    assert!(
        interpreter.contains("interpreter") && interpreter.contains("tool"),
        "{interpreter}"
    );
}

#[test]
fn the_error_names_a_missing_reaper() {
    let supervisor = Supervisor::new("/nowhere/reaper");
    match supervisor.run(&sh("exit 0"), &Cancel::new(), &mut |_, _| {}) {
        Err(SuperviseError::NotFound { program }) => {
            assert_eq!(program, std::path::Path::new("/nowhere/reaper"))
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn the_error_names_a_missing_working_directory() {
    let mut job = sh("exit 0");
    job.dir = "/nowhere/to run".into();
    let message = error_message(&job);
    assert!(
        message.contains("`/nowhere/to run`") && message.contains("`/bin/sh`"),
        "{message}"
    );
}
