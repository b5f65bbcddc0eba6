//! Checks and waits, which describe a failure with the calls that led to it and the services' logs.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::fmt::Display;
use std::sync::{Arc, Weak};
use std::time::Duration;

use subprocess::report::{abbreviate, exit_section, log_section, section};
use subprocess::{
    Log, PATIENCE, Process, Wait, awaited, has_timed_out, poll_silently, record_received,
    record_timeout,
};

const MAX_NOTES: usize = 12;
const MAX_LINE_BYTES: usize = 400;

/// Once a test has timed out, the run has failed, and the others often hang in the same way.
const SHORT_PATIENCE: Duration = Duration::from_secs(2);

// Each test runs on a thread of its own.
thread_local! {
    static NOTES: RefCell<VecDeque<String>> = RefCell::default();
    static PROGRAMS: RefCell<Vec<Weak<Program>>> = RefCell::default();
}

/// One run of the learner's program.
pub(crate) struct Program {
    pub(crate) name: String,
    pub(crate) process: Process,
    pub(crate) log: Log,
}

/// Adds a program to this test's report, for as long as it exists.
pub(crate) fn include(program: &Arc<Program>) {
    let program = Arc::downgrade(program);
    PROGRAMS.with_borrow_mut(|programs| {
        if !programs.iter().any(|it| it.ptr_eq(&program)) {
            programs.push(program);
        }
    });
}

/// Adds a line to the events that a failure shows.
pub fn note(line: impl Display) {
    NOTES.with_borrow_mut(|notes| {
        if notes.len() == MAX_NOTES {
            notes.pop_front();
        }
        notes.push_back(abbreviate(&line.to_string(), MAX_LINE_BYTES));
    });
}

/// Prints the report, which starts with `actual`, and panics with `expected`.
#[track_caller]
pub fn fail(expected: &str, actual: impl Display) -> ! {
    print_section("Actual:", actual);
    print!("{}", section("Calls:", NOTES.take().make_contiguous()));

    let programs: Vec<_> = PROGRAMS.take().iter().filter_map(Weak::upgrade).collect();
    for program in &programs {
        program.log.wait_until_idle();
        if let Some(status) = program.process.wait(Duration::ZERO) {
            print!("{}", exit_section(&program.name, status));
        } else if programs.len() > 1 {
            print_section("Process:", format!("{} is running", program.name));
        }
        print!("{}", log_section("Log:", &program.log.lines()));
    }

    panic!("{expected}")
}

fn print_section(label: &str, text: impl Display) {
    let text = text.to_string();
    let lines: Vec<String> = text
        .lines()
        .map(|line| abbreviate(line, MAX_LINE_BYTES))
        .collect();
    print!("{}", section(label, &lines));
}

/// Fails the test unless `condition` holds.
#[track_caller]
pub fn check(condition: bool, expected: &str, actual: impl Display) {
    if !condition {
        fail(expected, actual);
    }
}

/// Fails the test, and shows both values, unless they are equal.
#[track_caller]
pub fn check_eq<T: PartialEq + Display + ?Sized>(actual: &T, wanted: &T, expected: &str) {
    if actual != wanted {
        print_section("Expected:", wanted);
        fail(expected, actual);
    }
}

/// Returns how long to wait for something that should happen right away.
pub(crate) fn patience() -> Duration {
    if has_timed_out() {
        SHORT_PATIENCE
    } else {
        PATIENCE
    }
}

/// Polls until the requirement `expected` is met, and reports the wait if it takes a while.
pub(crate) fn poll_until<T>(
    expected: &str,
    limit: Duration,
    attempt: impl FnMut() -> Option<T>,
) -> Option<T> {
    let programs: Vec<_> = PROGRAMS.with_borrow(|it| it.iter().filter_map(Weak::upgrade).collect());
    // If there are several programs, any of them may be the one that is late.
    let _wait = match programs.as_slice() {
        [program] => program.process.begin_wait(awaited(expected), limit),
        _ => Wait::begin(awaited(expected), limit),
    };
    drop(programs);

    poll_silently(limit, attempt)
}

/// Calls `attempt` until it returns a value, which it should do soon.
#[track_caller]
pub fn wait<T>(expected: &str, attempt: impl FnMut() -> Option<T>) -> T {
    wait_up_to(patience(), expected, attempt)
}

/// Calls `attempt` until it returns a value, and fails the test after `limit`.
#[track_caller]
pub fn wait_up_to<T>(limit: Duration, expected: &str, attempt: impl FnMut() -> Option<T>) -> T {
    let Some(value) = poll_until(expected, limit, attempt) else {
        record_timeout();
        fail(expected, "The test gave up waiting.");
    };
    value
}

/// Like [`wait`], for an attempt whose error says what it found. The learner sees that meanwhile.
#[track_caller]
pub fn eventually<T>(expected: &str, attempt: impl FnMut() -> Result<T, String>) -> T {
    eventually_within(patience(), expected, attempt)
}

/// Like [`eventually`], and fails the test after `limit`.
#[track_caller]
pub fn eventually_within<T>(
    limit: Duration,
    expected: &str,
    mut attempt: impl FnMut() -> Result<T, String>,
) -> T {
    let check = || attempt().map_err(|actual| record_received(|| actual)).ok();
    if let Some(value) = poll_until(expected, limit, check) {
        return value;
    }

    match attempt() {
        Ok(value) => value,
        Err(actual) => {
            record_timeout();
            fail(expected, actual)
        }
    }
}

/// Like [`wait`], for an attempt that makes calls. The report only has those of the last attempt.
#[track_caller]
pub fn retry<T>(expected: &str, mut attempt: impl FnMut() -> Option<T>) -> T {
    let earlier_notes = NOTES.with_borrow(Clone::clone);
    let outcome = poll_until(expected, patience(), || {
        NOTES.set(earlier_notes.clone());
        attempt()
    });

    let Some(value) = outcome else {
        record_timeout();
        let last_note = NOTES
            .with_borrow(|notes| notes.back().cloned())
            .unwrap_or_default();
        fail(expected, format!("The test gave up after {last_note}"));
    };
    value
}
