//! The phrases that backlings recognizes, almost all of which the kit writes in a test's output.
//!
//! The kit can't import these constants, because it is built separately, and parts of it are in
//! Python and Go. `tests/repository/markers.rs` checks that both sides agree, and lists the files
//! that write each marker.
//!
//! Don't reword a marker. Hints are matched by hashes of failure messages, and custom courses use
//! the kits of earlier releases.

// Unfinished code

/// Starts the panic message of `todo!`. `learner-files` and `shellbed` write it for an unfinished
/// file, and `driver` adds it for Python and Go. Such a failure is shown as a step to implement,
/// not as a mistake.
pub const TODO_PREFIX: &str = "not yet implemented";

/// Starts the name that a course's author gives to a solution of only the first parts, such as
/// `up_to_part_2`. It is stored as a wrong answer, but never produces a hint.
pub const PARTIAL_SOLUTION: &str = "up_to_part_";

// A test's input and results

/// Starts the line on which `counted` prints the input of a test that panicked. The verdict shows
/// that input, and known mistakes match with or without the line.
pub const CONTEXT_LINE: &str = "while testing: ";

/// Precedes the input in a [`TIMED_OUT`] message, and is written by the same crates. The verdict
/// shows that input.
pub const TIMEOUT_CONTEXT: &str = "? While testing: ";

/// Starts the expected value in the assertions of `counted`, `shellbed` and the Python and Go kits.
/// If [`ACTUAL`] follows, the text before it is the test's input.
pub const EXPECTED: &str = "\nexpected: ";

/// Starts the actual value, after [`EXPECTED`]. The screen keeps their first difference visible.
pub const ACTUAL: &str = "\nactual: ";

/// Precedes the message of a panic that `counted::expect!` caught. The failure then points to that
/// panic instead of the assertion.
pub const CAUGHT_PANIC: &str = "\nactual:   panicked: ";

/// Precedes the actual status code in a message from `blackbox`. The hint about a quoted JSON string
/// depends on that code.
pub const ACTUAL_STATUS: &str = "got ";

// Text that varies between runs

/// Starts a line on which `seeded` names the failed case, or `labbed` the test's schema or keys.
/// The line is ignored when failures are grouped or matched with known mistakes.
pub const CASE_LINE: &str = "this was ";

/// Starts a transcript from `loopback` or `ordersbed`. Known mistakes are matched without it, because
/// it has dates and random keys, and depends on how much had arrived.
pub const TRANSCRIPT: &str = "\n  transcript for ";

/// Starts the trace that `netsim` prints after a panic. Known mistakes match with or without it.
pub const SIMULATION_TRACE: &str = "\nsimulation trace (";

// Limits

/// Starts the message of `counted`, `blackbox`, `subprocess`, `shellbed` or `ordersbed` when a test
/// exceeds its deadline. If [`TIMEOUT_CONTEXT`] follows, the judge stops the run.
pub const TIMED_OUT: &str = "timed out after ";

/// Ends the Python kit's message when a call exceeds its time limit. The judge stops the run.
pub const PYTHON_TIME_LIMIT: &str = "exceeded the CPU time limit (an infinite loop, or too slow)";

/// Appears in `counted`'s message when code exceeds its limit on operations. The screen explains it
/// like a timeout.
pub const OPERATION_LIMIT: &str = "operations on elements";

/// The question that `counted` asks when code exceeds a limit. The screen replaces it if the code
/// may just be slow.
pub const INFINITE_LOOP: &str = "Is there an infinite loop?";

/// The question that `counted` asks when code makes no progress. The verdict adds the usual reasons.
pub const BLOCKED: &str = "Is the code blocked or deadlocked";

/// Appears in the messages of the crates that run a program, such as `subprocess`, when its output
/// never ends. The judge stops the run.
pub const ENDLESS_OUTPUT: &str = " doesn't stop writing";

/// Appears in `socketbed`'s message when a response never ends. The judge stops the run.
pub const ENDLESS_RESPONSE: &str = " doesn't stop sending";

/// Appears in `blackbox`'s message when a response exceeds its size limit. The judge stops the run.
pub const OVERSIZED_RESPONSE: &str = "the service sent more than ";

// Simulators

/// Starts a line on stderr that `simkit`, `learner-files` or `raftbed` addresses to the learner. The
/// verdict shows the rest of the line, and the rows of a Markdown table that follow it.
pub const SIMULATOR_NOTE: &str = "simulator note: ";

/// Appears in `simkit`'s message when a simulator can't run a file that may be valid. The run doesn't
/// count as a failed attempt.
pub const SIMULATOR_LIMITATION: &str = "This is a limitation of the simulator";

// Commands that reproduce a failure

/// Precedes the seed of a case that failed in `seeded`, which doesn't know the exercise's name. The
/// judge completes the command.
pub const SEED_COMMAND: &str = "`backlings run EXERCISE --seed ";

/// The line that `prodsim` prints before an incident's `inspect` command. The judge adapts that
/// command to how backlings was started.
pub const SCENARIO_HEADING: &str = "To see the evidence for this test, run:\n";

// The report of a stage's failure

/// Appears in `subprocess`'s message when a service ignores `PORT`. That failure comes first.
pub const WRONG_PORT: &str = ", but it has to listen on the port ";

/// Labels the expected value in the reports of `socketbed` and the projects' crates. The screen keeps
/// its first difference from the actual value visible.
pub const EXPECTED_LABEL: &str = "Expected:";

/// Labels the value that the screen compares with [`EXPECTED_LABEL`], in Conduit's and the gateway's
/// reports.
pub const ACTUAL_LABEL: &str = "Actual:";

/// Takes the place of [`ACTUAL_LABEL`] in the reports of `socketbed`, `httpd-api` and `respd-api`.
pub const RECEIVED_LABEL: &str = "Received:";

/// Labels the response in `blackbox`'s report. Hints inspect the response, and the screen shows the
/// log after a 5xx status.
pub const RESPONSE_LABEL: &str = "Response:";

/// Labels the service's log in the reports of every project's crate. The judge finds the error in it.
pub const LOG_LABEL: &str = "Log:";

/// Takes the place of [`LOG_LABEL`] when `blackbox` quotes the end of the whole log.
pub const LOG_TAIL_LABEL: &str = "Log tail:";

/// Labels what `subprocess` finds out about a service that doesn't respond. The judge finds the line
/// that waits or loops in it.
pub const STACKS_LABEL: &str = "Stacks:";

/// Follows [`STACKS_LABEL`] unless the service is idle.
pub const BUSY_PROGRAM: &str = "The program is using the CPU.";

/// Appears in `blackbox`'s message when a handler hangs. The usual reasons in Rust depend on it.
pub const NO_HTTP_RESPONSE: &str = "before the service began to respond";

/// Precedes the status when `subprocess` describes an exit. The end of the log then says why.
pub const EXIT_STATUS: &str = "exited with status ";

/// Starts the commands at the end of `blackbox`'s report. Hints don't treat them as part of the response.
pub const REPRODUCTION_HEADING: &str = "To reproduce";

// Kinds of failures, which decide how much a match with a known mistake means

/// How the kits report that code needed too much time, memory or work.
pub const OVER_LIMIT: [&str; 12] = [
    PYTHON_TIME_LIMIT,
    OPERATION_LIMIT,
    "of CPU time",
    "didn't return in time",
    "exceeded the limit of ",
    "expected: at most ",
    "steps on the large database",
    "allocated more than ",
    "made more than ",
    "read more than ",
    "actual:   called ",
    "too slow",
];

/// How the kits report that there was no result to compare.
pub const NO_RESULT: [&str; 10] = [
    "timed out",
    "didn't return",
    "deadlock",
    "no response",
    "closed the connection",
    "exited with ",
    "assertion failed: ",
    "RecursionError",
    "stack overflow",
    "overflowed its stack",
];

/// Results with so few possible values that unrelated mistakes produce the same one.
pub const COARSE_RESULT: [&str; 8] = [
    "expected status ",
    "wrong exit status",
    "actual:   true",
    "actual:   false",
    "actual:   True",
    "actual:   False",
    "left: true",
    "left: false",
];

/// How the kits report an exception, a panic or a missing return value.
pub const CRASH: [&str; 4] = ["raised ", "panicked", "panic: ", "actual:   None"];
