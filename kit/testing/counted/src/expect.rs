//! Assertions that show the input, the expected result and the actual result, even after a panic.
//!
//! ```text
//! first_step_back([])
//! expected: None
//! actual:   panicked: attempt to subtract with overflow
//! ```
//!
//! The Python exercises use the same format. Call the learner's code inside the macro's first
//! argument, so that a panic is caught. A passing assertion doesn't allocate.

use std::fmt::{Arguments, Display};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use test_events::{Facts, Kind};

const ACTUAL: &str = "\nactual:   ";

/// One input to the learner's code. The macros cover the usual comparisons.
pub struct Case<'a> {
    /// The call, or a description of its input.
    pub input: Arguments<'a>,
    /// The expected result.
    pub expected: Arguments<'a>,
}

impl Case<'_> {
    /// Returns the result of `call`.
    ///
    /// # Panics
    /// Fails the case if `call` panics. A `todo!` or a nested case's failure passes through.
    #[track_caller]
    pub fn run<T>(&self, call: impl FnOnce() -> T) -> T {
        let panic = match catch_unwind(AssertUnwindSafe(call)) {
            Ok(result) => return result,
            Err(panic) => panic,
        };
        let formatted = panic.downcast_ref::<String>().map(String::as_str);
        match formatted.or(panic.downcast_ref::<&str>().copied()) {
            Some(message) if !is_case(message) && !message.starts_with("not yet implemented") => {
                self.fail(Kind::Crash.of(format!("panicked: {message}")))
            }
            _ => resume_unwind(panic),
        }
    }

    /// Fails the test.
    ///
    /// # Panics
    /// Always panics.
    #[track_caller]
    pub fn fail(&self, actual: impl Display) -> ! {
        fail(self.input, self.expected, actual)
    }
}

/// Fails the test after a check that the macros don't cover. An expected result that starts with "at most"
/// is a limit on the code's work.
///
/// # Panics
/// Always panics.
#[track_caller]
pub fn fail(input: impl Display, expected: impl Display, actual: impl Display) -> ! {
    let input = input.to_string();
    let expected = expected.to_string();
    let actual = actual.to_string();
    let message = format!("{input}\nexpected: {expected}{ACTUAL}{actual}");

    let mut facts = Facts::about(&message);
    if expected.starts_with("at most ") {
        facts = facts.kind(Kind::WorkLimit);
    }
    facts.input(&input).comparison(&expected, &actual).report();
    panic!("{message}")
}

/// Fails the test with a message that says which limit on its work the code has exceeded.
///
/// # Panics
/// Always panics.
#[track_caller]
pub fn fail_over_limit(message: impl Display) -> ! {
    panic!("{}", Kind::WorkLimit.of(message.to_string()))
}

/// Returns whether a panic message comes from [`fail`].
pub(crate) fn is_case(message: &str) -> bool {
    message.contains(ACTUAL)
}

/// Checks that a call returns the expected value. The remaining arguments describe the input.
///
/// ```
/// let word = "four";
/// counted::expect!(word.len(), 4, "len({word:?})");
/// ```
#[macro_export]
macro_rules! expect {
    ($actual:expr, $expected:expr, $($input:tt)+) => {
        match &$expected {
            expected => {
                let case = $crate::Case {
                    input: format_args!($($input)+),
                    expected: format_args!("{expected:?}"),
                };
                let actual = case.run(|| $actual);
                if actual != *expected {
                    case.fail(format_args!("{actual:?}"));
                }
            }
        }
    };
}

/// Checks that a count is within a limit. The unit is followed by a description of the input.
///
/// ```
/// counted::expect_at_most!("four".len(), 8, "bytes", "a short word");
/// ```
#[macro_export]
macro_rules! expect_at_most {
    ($used:expr, $limit:expr, $unit:literal, $($input:tt)+) => {{
        let limit = $limit;
        let case = $crate::Case {
            input: format_args!($($input)+),
            expected: format_args!("{}{limit} {}", if limit == 0 { "" } else { "at most " }, $unit),
        };
        let used = case.run(|| $used);
        if used > limit {
            case.fail(used);
        }
    }};
}

/// Returns the result of a call, for the test to check later. If the call panics, the failure shows
/// the input, which the remaining arguments describe.
///
/// ```
/// let mut stack = vec![1];
/// counted::no_panic!(stack.remove(0), "remove(0) on [1]");
/// ```
#[macro_export]
macro_rules! no_panic {
    ($call:expr, $($input:tt)+) => {
        $crate::Case {
            input: format_args!($($input)+),
            expected: format_args!("no panic"),
        }
        .run(|| $call)
    };
}
