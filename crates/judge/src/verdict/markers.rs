//! The few phrases that backlings recognizes in a test's text. The kit reports its other facts as events
//! (`docs/reference/events.md`).
//!
//! The kit can't import these constants, because it is built separately, and parts of it are in
//! Python and Go. `tests/repository/markers.rs` checks that both sides agree.
//!
//! Don't reword a marker. Hints are matched by hashes of failure messages, and a custom course may have
//! its own copy of the kit.

// Unfinished code

/// Starts the panic message of `todo!`. `learner-files` and `bash-runner` write it for an unfinished
/// file, and `driver` adds it for Python and Go. Such a failure is shown as a step to implement,
/// not as a mistake.
pub const TODO_PREFIX: &str = "not yet implemented";

/// Starts the name that a course's author gives to a solution of only the first parts, such as
/// `up_to_part_2`. It is stored as a wrong answer, but never produces a hint.
pub const PARTIAL_SOLUTION: &str = "up_to_part_";

// What the records' hashes leave out, because it varies between runs

/// Starts a line on which `seeded` names the failed case, or `database-lab` the test's schema or keys.
/// The line is also ignored when failures are grouped.
pub const CASE_LINE: &str = "this was ";

/// Starts a transcript from `loopback` or `orders-tests`, which has dates and random keys, and depends on
/// how much had arrived.
pub const TRANSCRIPT: &str = "\n  transcript for ";

/// Starts the message of all three kits when a call's time grows faster than a rule allows. Its sizes
/// and times follow.
pub const GROWS_TOO_FAST: &str = "The time grows too fast.";

// Text that backlings rewrites

/// The question that `counted` asks when code exceeds a limit. The screen replaces it if the code may just be
/// slow. The kit can't do that, because it depends on the other tests, and the hashes cover the question.
pub const INFINITE_LOOP: &str = "Is there an infinite loop?";

// What the plain assertions of the exercises about configuration files write, without reporting any facts

/// Precedes the expected value in a message of one line.
pub const INLINE_EXPECTED: &str = "expected ";

/// Precedes the actual value, after [`INLINE_EXPECTED`].
pub const INLINE_ACTUAL: &str = " got ";
