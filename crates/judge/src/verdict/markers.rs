//! The phrases that backlings recognizes, almost all of which the kit writes in a test's output.
//!
//! The kit can't import these constants, because it is built separately, and parts of it are in
//! Python and Go. `tests/repository/markers.rs` checks that both sides agree, and lists the files
//! that write each marker.
//!
//! Don't reword a marker. Hints are matched by hashes of failure messages, and a custom course may have
//! its own copy of the kit.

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

/// Takes the place of [`ACTUAL`] in the assertions of `labbed` and `ordersbed`.
pub const GOT_LABEL: &str = "got:";

/// Precedes the message of a panic that `counted::expect!` caught. The failure then points to that
/// panic instead of the assertion.
pub const CAUGHT_PANIC: &str = "\nactual:   panicked: ";

/// Precedes the actual status code in a message from `blackbox`. Many rules of the course's advice
/// match it.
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

/// Starts the message of all three kits when a call's time grows faster than a rule allows. Known
/// mistakes are matched without the rest, because its sizes and times vary.
pub const GROWS_TOO_FAST: &str = "The time grows too fast.";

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

// Simulators

/// Starts the note with which `backlings-capacity` sums up a design that passes. Unlike most notes, it
/// doesn't point out a flaw.
pub const DESIGN_SUMMARY: &str = "The design meets every target";

/// Starts the note in which `learner-tests` reports a performance ticket's figures, also with a pass.
pub const MEASUREMENT: &str = "Measured: ";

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

/// Start the lines that only say how to reproduce a failure, or where its full record is. They give
/// way to the evidence on a small screen.
pub const POINTERS: [&str; 4] = [
    CASE_LINE,
    "Diagram for a browser: ",
    "Every request and response: ",
    "Replay it with ",
];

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

/// Starts the value after [`RECEIVED_LABEL`] if the service didn't respond. Its log may then say why.
pub const NOTHING_RECEIVED: &str = "nothing";

/// Labels the request in `blackbox`'s report. The screen shows its first lines.
pub const REQUEST_LABEL: &str = "Request:";

/// Labels the last events on a test's connections in `socketbed`'s report.
pub const TRAFFIC_LABEL: &str = "Traffic:";

/// Follows a client's name in those events. The screen prefers the last thing that a client sent.
pub const CLIENT_SENDS: &str = " sends ";

/// Label a call log or a timeline, oldest first. The screen keeps its end.
pub const EVENT_LABELS: [&str; 2] = ["Calls:", "Events:"];

/// Starts an event in which `ordersbed` injected a fault. The screen keeps the latest one.
pub const INJECTED_FAULT: &str = "! ";

/// Label the part of a response that a check in `blackbox` was about. The screen prefers it to the
/// whole response.
pub const FINDING_LABELS: [&str; 4] = ["Value:", "Compared:", "Differs:", "Claims:"];

/// Labels the process that failed in `blackbox`'s report.
pub const PROCESS_LABEL: &str = "Process:";

/// Label the sections that describe a test's circumstances instead of its failure.
pub const ASIDE_LABELS: [&str; 6] = [
    "Config:",
    "Head:",
    "In .env:",
    "Note:",
    "Output:",
    STACKS_LABEL,
];

/// Labels the response in `blackbox`'s report. Hints inspect the response, and the screen shows the
/// log after a 5xx status.
pub const RESPONSE_LABEL: &str = "Response:";

/// Labels the service's log in the reports of every project's crate. The diagnosis finds the error in it.
pub const LOG_LABEL: &str = "Log:";

/// Takes the place of [`LOG_LABEL`] when `blackbox` quotes the end of the whole log.
pub const LOG_TAIL_LABEL: &str = "Log tail:";

/// Takes the place of an empty log in `blackbox`'s report, so it isn't quoted as the service's words.
pub const EMPTY_LOG: &str = "(the service printed nothing)";

/// Labels what `subprocess` finds out about a service that doesn't respond. The diagnosis finds the
/// line that waits or loops in it.
pub const STACKS_LABEL: &str = "Stacks:";

/// Follows [`STACKS_LABEL`] unless the service is idle.
pub const BUSY_PROGRAM: &str = "The program is using the CPU.";

/// Precedes the status when `subprocess` describes an exit. The end of the log then says why.
pub const EXIT_STATUS: &str = "exited with status ";

/// Precedes [`STARTUP`] when `subprocess` says that a service exited or was killed before it was ready.
pub const DURING: &str = " during ";

/// Names a service's first start, as opposed to a restart.
pub const STARTUP: &str = "startup";

/// Starts the commands at the end of `blackbox`'s report. Hints don't treat them as part of the response.
pub const REPRODUCTION_HEADING: &str = "To reproduce";

/// Starts the remarks after those commands, which the screen may leave out.
pub const REPRODUCTION_REMARK: &str = "\nIf ";

// Kinds of failures, which decide how much a match with a known mistake means

/// Appears when `counted`, `subprocess` or the Go kit stops code that has run for too long.
pub const CPU_TIME: &str = "of CPU time";

/// Appears in the Go kit's message when a call exceeds its time limit.
pub const GO_TIME_LIMIT: &str = "didn't return in time";

/// One of the explanations that the Python and Go kits offer for an exceeded time limit.
pub const TOO_SLOW: &str = "too slow";

/// Starts `counted`'s message when code exceeds a budget of steps.
pub const STEP_LIMIT: &str = "exceeded the limit of ";

/// Appears in `sqlcheck`'s message when a correct query does too much work.
pub const QUERY_LIMIT: &str = "steps on the large database";

/// Appears when Python or Go code exceeds its limit on memory.
pub const ALLOCATION_LIMIT: &str = "allocated more than ";

/// Appears when Python code compares too often, or a function calls `awssim` too often.
pub const CALL_LIMIT: &str = "made more than ";

/// Appears when Python code reads too many elements.
pub const READ_LIMIT: &str = "read more than ";

/// An upper bound as the [`EXPECTED`] value of `counted` or the Go kit.
pub const UPPER_BOUND: &str = "expected: at most ";

/// The [`ACTUAL`] value when a Python exercise's tests reject a call, such as one too many.
pub const REJECTED_CALL: &str = "actual:   called ";

/// How the kits report that code needed too much time, memory or work.
pub const OVER_LIMIT: [&str; 13] = [
    GROWS_TOO_FAST,
    PYTHON_TIME_LIMIT,
    OPERATION_LIMIT,
    CPU_TIME,
    GO_TIME_LIMIT,
    TOO_SLOW,
    STEP_LIMIT,
    QUERY_LIMIT,
    ALLOCATION_LIMIT,
    CALL_LIMIT,
    READ_LIMIT,
    UPPER_BOUND,
    REJECTED_CALL,
];

/// Appears in [`TIMED_OUT`], and when one of `socketbed`'s clients gives up.
pub const ANY_TIMEOUT: &str = "timed out";

/// Appears when the Go kit stops a call for any reason.
pub const NO_RETURN: &str = "didn't return";

/// Appears when the Python or Go kit finds that every thread or goroutine is blocked.
pub const DEADLOCK: &str = "deadlock";

/// Appears when `blackbox` or `awssim` gives up waiting for a response.
pub const NO_RESPONSE: &str = "no response";

/// Appears when a service hangs up on `blackbox`, `loopback` or `socketbed`.
pub const CLOSED_CONNECTION: &str = "closed the connection";

/// Appears in [`EXIT_STATUS`], and when a script doesn't fail where `shellbed` expects it to.
pub const ANY_EXIT: &str = "exited with ";

/// Precedes the status code that `blackbox` expected.
pub const EXPECTED_STATUS: &str = "expected status ";

/// Appears in `shellbed`'s message when only a script's exit status is wrong.
pub const WRONG_EXIT_STATUS: &str = "wrong exit status";

/// A Boolean as the [`ACTUAL`] value, in each language's spelling.
pub const BOOLEAN_RESULTS: [&str; 4] = [
    "actual:   true",
    "actual:   false",
    "actual:   True",
    "actual:   False",
];

/// The [`ACTUAL`] value of a Python function that returns nothing.
pub const NONE_RESULT: &str = "actual:   None";

/// Precedes the type of an exception that the Python kit caught.
pub const PYTHON_EXCEPTION: &str = "raised ";

/// Appears in [`CAUGHT_PANIC`], and when a handler panics in `prodsim`.
pub const RUST_PANIC: &str = "panicked";

/// Precedes the value of a panic that the Go kit caught.
pub const GO_PANIC: &str = "panic: ";

// The assertions in the exercises' own tests

/// Precedes the expected value in a message of one line.
pub const INLINE_EXPECTED: &str = "expected ";

/// Precedes the actual value, after [`INLINE_EXPECTED`].
pub const INLINE_ACTUAL: &str = " got ";
