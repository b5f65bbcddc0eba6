//! What the kit has reported about a failure, besides its message. `docs/reference/events.md` defines it.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;

use super::Location;
use super::sections::ReportedSection;

/// Why a test failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FailureKind {
    /// A status code or an exit status is wrong.
    WrongStatus,
    /// The learner's code panicked, raised an exception or exited with an error.
    Crash,
    /// The code used up its CPU time.
    CpuLimit,
    /// The code performed too many counted operations, as an infinite loop would.
    OperationLimit,
    /// The code needed more steps, calls or memory than a rule allows, or its time grows too fast.
    WorkLimit,
    /// The code made no progress.
    Blocked,
    /// The test gave up waiting.
    Timeout,
    /// The program hung up.
    ClosedConnection,
    /// The program exited.
    Exit,
    /// The program exited or was killed before it was first ready.
    StartupExit,
    /// The program listens on another port than the one that it was given.
    WrongPort,
    /// A simulator can't run a file that may be valid.
    Unsupported,
}

/// The facts of one failure. They are empty if the tests have reported none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Facts {
    /// There can be several, because one message may quote another.
    pub kinds: BTreeSet<FailureKind>,
    /// The call or the input that the test was checking, such as `max_area([])`.
    pub input: Option<String>,
    /// The value that the test expected, as the message shows it.
    pub expected: Option<String>,
    /// The value that it got instead.
    pub actual: Option<String>,
    /// The learner's line that the failure is about, relative to the exercise's directory.
    pub place: Option<Location>,
    /// Whether the remaining tests would only wait too. For example, Rust code keeps running after its
    /// deadline, because a thread can't be killed.
    pub ends_run: bool,
    /// The sections of the details, by the index of their first line. `Failure::sections` reads them.
    pub sections: BTreeMap<usize, ReportedSection>,
}
