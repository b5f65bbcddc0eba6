//! Interprets abnormal exits and parses panic messages.

use std::time::Duration;

use backlings_base::supervise::{ExitKind, LimitExceeded, Outcome, Termination};
use backlings_course::{Exercise, ExerciseLimits};

use crate::{EnvironmentError, Failure, FailureKind, Location, TimeLimit, VerdictKind};

/// The start of the line that Rust prints after the first panic message.
pub const BACKTRACE_NOTE: &str = "note: run with `RUST_BACKTRACE=1`";

/// Why a test run did not finish.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AbnormalExit {
    TimedOut(Duration, TimeLimit),
    TooMuchOutput,
    OutOfMemory(u64),
    Crashed(String),
}

impl AbnormalExit {
    /// Converts this into a verdict kind. `test` is the responsible test, if it is known.
    pub fn kind(self, test: Option<String>) -> VerdictKind {
        match self {
            Self::TimedOut(after, time) => VerdictKind::TimedOut { after, time, test },
            Self::TooMuchOutput => VerdictKind::TooMuchOutput { test },
            Self::OutOfMemory(limit) => VerdictKind::OutOfMemory { limit, test },
            Self::Crashed(how) => VerdictKind::Crashed { how, test },
        }
    }
}

/// libtest's exit code when tests failed.
const TESTS_FAILED: i32 = 101;

/// Returns how a run ended abnormally, or `None` if it `finished` with one of libtest's normal exit
/// codes.
pub(crate) fn abnormal_exit(
    outcome: &Outcome,
    finished: bool,
    exercise: &Exercise,
) -> Option<AbnormalExit> {
    let limits = exercise.limits;
    match outcome.termination {
        Termination::Cancelled => None,
        Termination::TimedOut => Some(AbnormalExit::TimedOut(limits.wall(), TimeLimit::Wall)),
        Termination::Exceeded(LimitExceeded::Cpu(_)) => {
            Some(AbnormalExit::TimedOut(limits.cpu(), TimeLimit::Cpu))
        }
        Termination::Exceeded(LimitExceeded::Idle(_)) => {
            Some(AbnormalExit::TimedOut(limits.cpu(), TimeLimit::Idle))
        }
        // The usage can be below the limit if the machine itself ran out of memory.
        Termination::Exceeded(LimitExceeded::Memory(used)) => {
            Some(AbnormalExit::OutOfMemory(used.min(limits.memory())))
        }
        Termination::TooMuchOutput => Some(AbnormalExit::TooMuchOutput),
        Termination::Exited(ExitKind::Code(0 | TESTS_FAILED)) if finished => None,
        Termination::Exited(exit) => {
            let stderr = outcome.stderr.text();
            if stderr.contains("memory allocation of ") && stderr.contains(" bytes failed") {
                return Some(AbnormalExit::OutOfMemory(limits.memory()));
            }

            let mut description = describe_crash(exit, &stderr);
            if !exercise.runner().uses_cargo() {
                // The examples are about Rust.
                let examples_start = description
                    .find(", for example")
                    .unwrap_or(description.len());
                description.truncate(examples_start);
            }
            Some(AbnormalExit::Crashed(description))
        }
    }
}

/// Returns an environment error if the machine ran out of memory and the tests didn't use enough to
/// be the cause.
pub(crate) fn out_of_memory_error(
    ended: Termination,
    limits: ExerciseLimits,
) -> Option<EnvironmentError> {
    match ended {
        Termination::Exceeded(LimitExceeded::Memory(used)) if used < limits.memory() / 4 => {
            Some(EnvironmentError::new(
                format!(
                    "the machine ran out of memory, although the tests used only {} MiB",
                    used >> 20
                ),
                "close other programs, then save again",
            ))
        }
        _ => None,
    }
}

pub(crate) fn describe_crash(exit: ExitKind, text: &str) -> String {
    if text.contains("has overflowed its stack") {
        return VerdictKind::STACK_OVERFLOW.into();
    }

    match exit {
        ExitKind::Code(code) => match windows_exception(code) {
            Some(meaning) => format!("exception {code:#X}: {meaning}"),
            None => format!("the process exited with code {code}"),
        },
        ExitKind::Signal(signal) => match name(signal) {
            Some((name, meaning)) => format!("{name}: {meaning}"),
            None => format!("signal {signal}"),
        },
    }
}

/// Explains the exit code of a process that crashed on Windows. Exit codes on Unix are too small to
/// match.
fn windows_exception(code: i32) -> Option<&'static str> {
    Some(match code.cast_unsigned() {
        0xC000_0005 => "access violation (invalid memory access)",
        0xC000_001D => "illegal instruction",
        0xC000_00FD => VerdictKind::STACK_OVERFLOW,
        0xC000_0374 => "heap corruption",
        0xC000_0409 => "aborted, for example by `abort()` or a panic during another panic",
        _ => return None,
    })
}

#[cfg(unix)]
fn name(signal: i32) -> Option<(&'static str, &'static str)> {
    Some(match signal {
        libc::SIGABRT => (
            "SIGABRT",
            "aborted, for example by `abort()` or a panic during another panic",
        ),
        libc::SIGSEGV => ("SIGSEGV", "segmentation fault (invalid memory access)"),
        libc::SIGBUS => ("SIGBUS", "bus error (access to memory that doesn't exist)"),
        libc::SIGILL => ("SIGILL", "illegal instruction"),
        libc::SIGFPE => ("SIGFPE", "arithmetic error, such as division by zero"),
        libc::SIGKILL => (
            "SIGKILL",
            "killed externally, possibly because the system ran out of memory",
        ),
        libc::SIGXFSZ => ("SIGXFSZ", "exceeded the file size limit of 256 MiB"),
        libc::SIGPIPE => ("SIGPIPE", "wrote to a pipe that has no reader"),
        libc::SIGTERM => ("SIGTERM", "received a termination request"),
        libc::SIGTRAP => ("SIGTRAP", "hit a trap or breakpoint"),
        _ => return None,
    })
}

#[cfg(not(unix))]
fn name(_signal: i32) -> Option<(&'static str, &'static str)> {
    None
}

/// Splits a failed test's output into the panic message, the panic location and the remaining
/// output.
pub fn failure(test: String, output: &str, reason: Option<String>) -> Failure {
    if let Some(panic) = panic(output) {
        return Failure {
            test,
            message: panic.message,
            location: Some(panic.location),
            output: panic.rest,
            ..Failure::default()
        };
    }

    let output = output.trim().to_string();
    match reason {
        Some(message) => Failure {
            test,
            message,
            output,
            ..Failure::default()
        },
        // When a test returns `Err`, the error is in its output.
        None => Failure {
            test,
            message: output,
            ..Failure::default()
        },
    }
}

/// Moves what followed a Rust test's timeout from its message to its output. The code keeps running after
/// its deadline, so it may print more, but the timeout's own text ends with the input.
pub(super) fn separate_late_output(failure: &mut Failure) {
    if !failure.is(FailureKind::CpuLimit) {
        return;
    }

    let input = failure.context().unwrap_or_default();
    let input_end = failure.message.find(input).unwrap_or_default() + input.len();
    let rest = failure.message.get(input_end..).unwrap_or_default();
    if let Some(line_end) = rest.find('\n') {
        let late = failure.message.split_off(input_end + line_end);
        failure.output.push_str(&late);
    }
}

/// A panic parsed from a test's output.
#[derive(Debug, PartialEq, Eq)]
pub struct Panic {
    pub message: String,
    pub location: Location,
    /// The output with this panic removed.
    pub rest: String,
}

/// Finds the panic that made a test fail.
///
/// If a thread continues after a panic, it caught that panic, so only each thread's last panic
/// counts. If several threads panic, the first is the cause, and the others are usually
/// consequences.
pub fn panic(text: &str) -> Option<Panic> {
    let text = &without_backtrace_note(text);
    let all_panics = panics(text);
    let index = first_uncaught(&all_panics)?;
    let fatal = &all_panics[index];

    // A panic that only passes on an earlier one has the less useful location.
    let mut origin = fatal;
    for earlier in all_panics[..index].iter().rev() {
        if !origin.repeats(earlier) {
            break;
        }
        origin = earlier;
    }

    let before = &text[..origin.start];
    let after = &text[fatal.end..];
    Some(Panic {
        message: fatal.message.to_string(),
        location: origin.location.replace('\\', "/").into(),
        rest: format!("{before}{after}").trim().to_string(),
    })
}

/// Removes the [`BACKTRACE_NOTE`]. It only follows the first panic in a process, so ending a message
/// there would make a failure depend on the order of the tests.
fn without_backtrace_note(text: &str) -> String {
    let lines = text.split_inclusive('\n');
    lines.filter(|it| !it.starts_with(BACKTRACE_NOTE)).collect()
}

/// Returns the index of the first panic whose thread doesn't panic again.
fn first_uncaught(panics: &[PrintedPanic<'_>]) -> Option<usize> {
    for (index, panic) in panics.iter().enumerate() {
        let later_panics = &panics[index + 1..];
        let was_caught = later_panics
            .iter()
            .any(|later| later.thread == panic.thread);
        if !was_caught {
            return Some(index);
        }
    }
    None
}

/// A panic, and its position in the output.
struct PrintedPanic<'a> {
    /// The thread's name and ID.
    thread: &'a str,
    location: &'a str,
    message: &'a str,
    start: usize,
    end: usize,
}

impl PrintedPanic<'_> {
    /// Returns whether this panic passes on `caught`. An assertion may quote it after a colon, to add
    /// the test's input, and so does code that unwraps the result of a Tokio task.
    fn repeats(&self, caught: &Self) -> bool {
        let first_line = caught.message.lines().next().unwrap_or_default();
        let quotation = format!(": {first_line}");
        let is_quoted = self.message.lines().any(|it| it.ends_with(&quotation));
        let is_from_task = self.message.contains("JoinError::Panic(");

        is_quoted || is_from_task
    }
}

/// Returns every panic in `text`, in order.
fn panics(text: &str) -> Vec<PrintedPanic<'_>> {
    let mut panics = Vec::new();
    let mut line_end = 0;
    for line in text.split_inclusive('\n') {
        let line_start = line_end;
        line_end += line.len();

        // A panic starts with `thread 'NAME' panicked at LOCATION:`, which may follow other output.
        let Some((prefix, location)) = line.trim_end().rsplit_once(" panicked at ") else {
            continue;
        };
        let Some(thread_start) = prefix.find("thread '") else {
            continue;
        };
        let Some(location) = location.strip_suffix(':') else {
            continue;
        };

        let message_end = line_end + message_length(&text[line_end..]);
        panics.push(PrintedPanic {
            thread: &prefix[thread_start..],
            location,
            message: text[line_end..message_end].trim_end(),
            start: line_start + thread_start,
            end: message_end,
        });
    }
    panics
}

/// Returns the length of the panic message that `text` starts with. Nothing marks the end of a message,
/// so it includes what the test printed while it unwound.
fn message_length(text: &str) -> usize {
    ["\nthread '", "\nstack backtrace:"]
        .into_iter()
        .filter_map(|terminator| text.find(terminator))
        .min()
        .unwrap_or(text.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panic_in_a_task_is_located_in_the_task() {
        let output = "thread 't' (1) panicked at a.rs:42:9:\nno host\n\
            thread 't' (1) panicked at a.rs:7:5:\n\
            called `Result::unwrap()` on an `Err` value: JoinError::Panic(Id(2), \"no host\", ...)\n";

        let location = failure("t".into(), output, None).location.unwrap();

        assert_eq!(location.line, Some(42));
    }

    #[test]
    fn low_usage_is_not_blamed_when_the_machine_runs_out_of_memory() {
        let limits = ExerciseLimits::default();
        let out_of_memory_error =
            |used| out_of_memory_error(Termination::Exceeded(LimitExceeded::Memory(used)), limits);
        assert!(out_of_memory_error(limits.memory() / 5).is_some());
        assert_eq!(out_of_memory_error(limits.memory() / 2), None);
        assert_eq!(out_of_memory_error(limits.memory() + 1), None);
    }

    #[test]
    fn parses_a_panic() {
        let text = "printed\n\nthread 'tests::a' (42) panicked at exercises/x/tests.rs:12:5:\nassertion `left == right` failed: sum\n  left: 1\n right: 2\nnote: run with `RUST_BACKTRACE=1` environment variable to display a backtrace\nafter\n";
        let panic = panic(text).unwrap();
        assert_eq!(panic.location, "exercises/x/tests.rs:12:5".into());
        assert_eq!(
            panic.message,
            "assertion `left == right` failed: sum\n  left: 1\n right: 2\nafter"
        );
        assert_eq!(panic.rest, "printed");
    }

    #[test]
    fn the_first_panic_of_a_run_is_parsed_like_the_others() {
        let parse = |note: &str| {
            let start = "printed\n\nthread 'a' panicked at a.rs:1:1:\noverflow\n";
            panic(&format!("{start}{note}while testing: f(0)\n")).unwrap()
        };
        assert_eq!(parse(&format!("{BACKTRACE_NOTE} to see\n")), parse(""));
    }

    #[test]
    fn what_code_prints_after_its_timeout_is_output() {
        let text = "i = 1\n\nthread 'a' panicked at a.rs:1:1:\ntimed out on: new()\nf(0)\ni = 2\n";
        let mut failure = failure("a".into(), text, None);
        failure.facts.kinds.insert(FailureKind::CpuLimit);
        failure.facts.input = Some("new()\nf(0)".into());

        separate_late_output(&mut failure);

        assert_eq!(failure.message, "timed out on: new()\nf(0)");
        assert_eq!(failure.output, "i = 1\ni = 2");
    }

    #[test]
    fn a_quoted_panic_is_located_where_it_began() {
        let text = "thread 'a' panicked at a.rs:4:1:\noverflow\n\n\
            thread 'a' panicked at tests.rs:2:2:\nf(0)\nactual:   panicked: overflow\n";
        assert_eq!(panic(text).unwrap().location, "a.rs:4:1".into());
    }

    #[test]
    fn reports_the_first_thread_that_panicked() {
        let text = "thread 'worker' panicked at a.rs:1:1:\nfirst\nthread 'tests::a' panicked at b.rs:2:2:\nsecond\n";
        let panic = panic(text).unwrap();
        assert_eq!(
            (panic.message.as_str(), panic.location),
            ("first", "a.rs:1:1".into())
        );
        assert!(panic.rest.contains("second"));
    }

    #[test]
    fn ignores_a_caught_panic() {
        let text = "thread 'tests::a' (7) panicked at x.rs:1:1:\nindex 4 is out of range\nnote: run with `RUST_BACKTRACE=1` environment variable to display a backtrace\n\nthread 'tests::a' (7) panicked at tests.rs:2:2:\nthe array must be as it was\n";
        let panic = panic(text).unwrap();
        assert_eq!(
            (panic.message.as_str(), panic.location),
            ("the array must be as it was", "tests.rs:2:2".into())
        );
        assert!(panic.rest.contains("index 4 is out of range"));
    }

    #[test]
    fn a_failure_without_a_panic_uses_the_output_or_reason() {
        let found = failure("a".into(), "Error: \"broken\"\n", None);
        assert_eq!(
            (found.message.as_str(), found.location),
            ("Error: \"broken\"", None)
        );
        let found = failure(
            "a".into(),
            "",
            Some("test did not panic as expected".into()),
        );
        assert_eq!(found.message, "test did not panic as expected");
    }

    #[test]
    fn ignores_text_that_only_resembles_a_panic() {
        for text in [
            "",
            "panicked at nothing",
            "thread 'a' panicked at x.rs",
            "he panicked at noon:\n",
        ] {
            assert_eq!(panic(text), None, "{text}");
        }
    }
}
