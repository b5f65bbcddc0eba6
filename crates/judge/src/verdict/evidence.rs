//! What the judge finds out about a failure besides its message, for the `diagnosis` crate to explain.
//!
//! These locations are relative to the exercise's directory, and a stack's start with the innermost.

use serde::Deserialize;

use super::Location;

/// What made a Python or Go test fail, other than a wrong result.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Stack {
    Error {
        summary: String,
        locations: Vec<Location>,
    },
    Warning {
        summary: String,
        locations: Vec<Location>,
    },
    Hang {
        locations: Vec<Location>,
    },
}

/// What a closer look at a test that exceeded a limit has found.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rerun {
    pub prints: Option<Prints>,
    pub hang: Option<Box<Hang>>,
}

/// The learner's print statements outside `main`. There is at least one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prints {
    pub locations: Vec<Location>,
    /// Whether the test was seen to pass without them.
    pub are_cause: bool,
}

/// A test that didn't end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hang {
    pub test: String,
    pub state: HangState,
    /// The input that it was checking, which is empty if it reported none.
    pub input: String,
    /// What it printed, unless the verdict already has that.
    pub output: String,
}

/// What a test was doing when it was stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HangState {
    /// Rust code was waiting at an unknown place.
    Blocked,
    /// Rust code was running at an unknown place.
    Busy,
    /// Rust code was in the loop that starts here.
    InLoop(Location),
    /// Python or Go code had this stack.
    At(Vec<Location>),
}

impl Hang {
    pub(crate) fn new(test: &str, state: HangState) -> Self {
        Self {
            test: test.into(),
            state,
            input: String::new(),
            output: String::new(),
        }
    }
}
