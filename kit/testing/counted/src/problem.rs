//! The assertions that the coding problems' tests share.
//!
//! ```
//! use counted::problem::{equal, expect, large};
//!
//! let word = "four";
//! expect(format_args!("len({word:?})"), 4, || word.len());
//! large("a million letters", || equal("a".repeat(1_000_000).len(), 1_000_000));
//! ```

use std::fmt::{Arguments, Debug};

use crate::deadline::report_input;
use crate::{Counts, at_most, counts, ends, fail_over_limit};

/// Checks a call on a small input, and reports the input even if the call panics.
///
/// # Panics
/// Panics if `call` panics or doesn't return `expected`.
#[track_caller]
pub fn expect<T: PartialEq + Debug>(input: Arguments, expected: T, call: impl FnOnce() -> T) {
    let got = run(input, call);
    assert!(
        got == expected,
        "{input}: expected {expected:?}, got {got:?}"
    );
}

/// Runs a call on a small input, and reports the input if the call panics.
pub fn run<T>(input: Arguments, call: impl FnOnce() -> T) -> T {
    let _guard = ReportOnPanic(input);
    call()
}

/// Runs a test on a large input, with the CPU time limit of [`ends`].
#[track_caller]
pub fn large(input: &str, test: impl FnOnce() + Send + 'static) {
    let input = input.to_string();
    ends(move |doing| {
        doing.note(|| input.clone());
        test();
    });
}

/// Checks a result inside [`run`] or [`large`], which report the input.
///
/// # Panics
/// Panics if the values differ.
#[track_caller]
pub fn equal<T: PartialEq + Debug>(got: T, expected: T) {
    assert!(got == expected, "expected {expected:?}, got {got:?}");
}

/// Compares two long lists, and reports only the first difference.
///
/// # Panics
/// Panics if the lists differ.
#[track_caller]
pub fn same_items<T: PartialEq + Debug>(got: &[T], expected: &[T]) {
    for (i, (got, expected)) in got.iter().zip(expected).enumerate() {
        assert!(
            got == expected,
            "at index {i}: expected {expected:?}, got {got:?}"
        );
    }

    let (got, expected) = (got.len(), expected.len());
    assert!(got == expected, "expected {expected} elements, got {got}");
}

/// Checks that a call makes at most `limit` comparisons and hash computations, and returns its result.
///
/// # Panics
/// Panics if the call exceeds the limit.
#[track_caller]
pub fn within<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    limit_cost(limit, |did| did.comparisons + did.hashes, call)
}

/// Like [`within`], but reading an element's value counts too.
#[track_caller]
pub fn within_counting_reads<T>(limit: u64, call: impl FnOnce() -> T) -> T {
    limit_cost(limit, |did| did.comparisons + did.hashes + did.reads, call)
}

#[track_caller]
fn limit_cost<T>(limit: u64, cost: fn(Counts) -> u64, call: impl FnOnce() -> T) -> T {
    // A call that is only a little over the limit can finish, so that the message has its count.
    let (result, did) = counts(|| at_most(4 * limit + 1_000, call));

    let used = cost(did);
    if used > limit {
        fail_over_limit(format_args!(
            "expected at most {limit} operations on elements, got {used}"
        ));
    }
    result
}

struct ReportOnPanic<'a>(Arguments<'a>);

impl Drop for ReportOnPanic<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            report_input(&self.0.to_string());
        }
    }
}

/// The same assertions with a limit on counted operations, which stops an infinite loop early.
pub mod bounded {
    use std::fmt::{Arguments, Debug};

    use crate::{at_most, big_stack};

    /// Far more operations than any small input needs.
    const SMALL_INPUT_LIMIT: u64 = 1_000_000;

    /// Like [`super::expect`], but aborts the call after a million counted operations.
    #[track_caller]
    pub fn expect<T: PartialEq + Debug>(input: Arguments, expected: T, call: impl FnOnce() -> T) {
        super::expect(input, expected, || at_most(SMALL_INPUT_LIMIT, call));
    }

    /// Like [`super::run`], but aborts the call after a million counted operations.
    pub fn run<T>(input: Arguments, call: impl FnOnce() -> T) -> T {
        super::run(input, || at_most(SMALL_INPUT_LIMIT, call))
    }

    /// Like [`super::large`], but aborts the test after `limit` counted operations. The test gets
    /// enough stack for deep recursion.
    #[track_caller]
    pub fn large(input: &str, limit: u64, test: impl FnOnce() + Send + 'static) {
        super::large(input, move || big_stack(|| at_most(limit, test)));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Probe;

    #[test]
    #[should_panic(expected = "double(2): expected 4, got 5")]
    fn a_wrong_result_shows_the_input() {
        expect(format_args!("double(2)"), 4, || 5);
    }

    #[test]
    #[should_panic(expected = "at index 1: expected 2, got 7")]
    fn long_lists_show_their_first_difference() {
        same_items(&[1, 7, 8], &[1, 2, 3]);
    }

    fn compare_and_read() -> u8 {
        let (one, two) = (Probe::new(1), Probe::new(2));
        assert!(one < two);
        *one
    }

    #[test]
    fn a_call_may_use_its_whole_limit() {
        assert_eq!(within(1, compare_and_read), 1);
        assert_eq!(within_counting_reads(2, compare_and_read), 1);
    }

    #[test]
    #[should_panic(expected = "expected at most 1 operations on elements, got 2")]
    fn a_read_can_exceed_the_limit() {
        within_counting_reads(1, compare_and_read);
    }

    #[test]
    #[should_panic(expected = "stopped after 10 operations")]
    fn a_bounded_test_stops_at_its_limit() {
        bounded::large("100 numbers", 10, || {
            assert!((0..100).map(Probe::new).is_sorted());
        });
    }
}
