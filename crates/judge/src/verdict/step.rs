//! What the judge reports while a verdict is on its way.

use backlings_course::LabServer;

use super::wait::Wait;
use super::{Failure, Verdict};

/// The judge's current activity, for progress reporting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JudgeStep {
    /// Waiting for another process that is judging the same exercise or building dependencies.
    Waiting,
    /// Waiting for another cargo process that is using the project's target directory.
    WaitingForCargo,
    /// Building the revision of the project that a stage began from.
    PreviousRevision,
    /// Building the exercise's dependencies.
    Dependencies {
        of: Dependent,
        /// The number of crates built so far.
        done: usize,
        /// The total number of crates, or 0 if it is not known yet.
        total: usize,
        /// The most recently built crate.
        name: String,
    },
    /// Running rustc.
    Compiling,
    /// Waiting for a lab's server to start.
    StartingServer(LabServer),
    /// Running the tests.
    Testing {
        /// The number of finished tests.
        done: usize,
        /// The total number of tests.
        total: usize,
    },
    /// A lab's tests have started this command, which may take seconds.
    Running(String),
    /// A stage that runs in a container or a cluster is doing this, as in "building the image".
    Deploying(String),
    /// A stage's own tests have passed, and the earlier stages' tests are running.
    Regressions {
        /// The number of the stage's own tests.
        passed: usize,
        /// The number of the earlier stages' tests that have run.
        done: usize,
        /// The number of the earlier stages' tests.
        total: usize,
    },
    /// A stage's own tests have passed, and some of them are running again, for longer.
    Soak {
        /// The number of the stage's own tests.
        passed: usize,
    },
    /// A test failed while others may still be running. Only interactive runs report this.
    Failed(Box<Failure>),
    /// The wait that matters most among a project's running tests, or `None` once no test is waiting.
    TestWaiting(Option<Box<Wait>>),
    /// The tests of a project's open part, which has this number, have passed. Those of the earlier parts
    /// are still running.
    OpenPartPassed(usize),
    /// The tests of a part and of the earlier ones have passed, and those of the next part are about
    /// to run. This is the verdict so far. Only a plan with an open part reports this.
    PartPassed(Box<Verdict>),
}

/// What needs the dependencies that are being built. A stage waits for both kinds in turn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dependent {
    /// The exercises or tests that share this dependency group.
    Group(String),
    /// The project with this name.
    Project(String),
}
