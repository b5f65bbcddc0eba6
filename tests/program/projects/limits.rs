//! Tests a stage's limits, and the order of its regression tests.

use std::fs;

use crate::support::{TestProject, assert_has, write};

/// Returns a project whose first stage has a CPU limit of one second, and `service` as its script.
fn with_one_second(service: &str) -> TestProject {
    let project = TestProject::with_script_project();
    let path = project
        .course_dir()
        .join("exercises/01_basics/one/exercise.toml");
    let toml = fs::read_to_string(&path).unwrap();
    write(&path, &format!("limits = {{ seconds = 1 }}\n{toml}"));
    write(
        &project.own("main.sh"),
        &format!("#!/bin/sh\n{service}\necho hello one two\n"),
    );
    project
}

/// Uses two seconds of CPU time on any machine.
const BUSY: &str = "sh -c 'ulimit -t 2; while :; do :; done'";

#[test]
fn startup_time_does_not_count_against_the_cpu_limit() {
    let service = format!("echo 3000 3000 >> \"$BACKLINGS_STARTUP_LOG\"\n{BUSY}");
    with_one_second(&service).succeed(&["run", "one"]);
}

/// Returns a project that times out in the first stage, and hashes passwords with Django.
fn with_slow_password_hashes() -> TestProject {
    let project = with_one_second(&format!("[ $BACKLINGS_STAGE = two ] || {BUSY}"));
    let info = project.course_dir().join("info.toml");
    let toml = fs::read_to_string(&info).unwrap();
    write(
        &info,
        &toml.replace("GREETING =", "PASSWORD_HASHING = 'fast', GREETING ="),
    );
    let views = "from django.contrib.auth.hashers import make_password\n";
    write(&project.own("views.py"), views);
    project
}

#[test]
fn a_timeout_says_what_was_slow_and_why_and_is_not_listed_as_a_failure() {
    let output = with_slow_password_hashes().fail(1, &["run", "two"]);
    assert_has(&output, "Startup doesn't count");
    assert_has(&output, "Didn't finish: one.");
    assert_has(&output, "set PASSWORD_HASHERS");
    assert!(!output.contains("Failing"), "{output}");
}

#[test]
fn password_hashes_are_not_blamed_for_a_timeout_if_the_code_reads_their_setting() {
    let project = with_slow_password_hashes();
    write(&project.own("settings.py"), "environ['PASSWORD_HASHING']\n");
    assert!(
        !project
            .fail(1, &["run", "one"])
            .contains("PASSWORD_HASHERS")
    );
}

#[test]
fn a_build_may_print_a_lot_but_has_to_stop() {
    let project = with_one_second("");
    let build_with = |command: &str| {
        let config = format!("build = ['sh', '-c', '{command}']\nstart = ['./main.sh']\n");
        write(&project.own("backlings.toml"), &config);
    };
    build_with("yes building | head -n 1000000");
    project.succeed(&["run", "one"]);
    build_with("yes building");
    let output = project.fail(1, &["run", "one", "--all"]);
    assert_has(&output, "doesn't stop writing");
    assert!(output.lines().count() < 20, "{output}");
}

/// On one core, the earlier stages are tested one at a time.
#[cfg(target_os = "linux")]
#[test]
fn regression_tests_start_with_the_last_failure_and_end_with_the_first() {
    // SAFETY: an all-zero set is valid, and the call only affects this thread and its children.
    unsafe {
        let mut cores: libc::cpu_set_t = std::mem::zeroed();
        libc::CPU_SET(libc::sched_getcpu().try_into().unwrap(), &mut cores);
        assert_eq!(libc::sched_setaffinity(0, size_of_val(&cores), &cores), 0);
    }
    let project = TestProject::with_script_project();
    let log = project.own("order.log");
    let logging = format!("echo $BACKLINGS_STAGE >> '{}'\necho", log.display());
    write(
        &project.own("main.sh"),
        &super::fixture::script("two three").replace("echo", &logging),
    );
    for expected in ["three\ntwo\none\n", "three\none\n"] {
        write(&log, "");
        project.fail(1, &["run", "three"]);
        assert_eq!(fs::read_to_string(&log).unwrap(), expected);
    }
}
