//! Accumulates the results of one or more runs of a test binary.

use std::mem::take;
use std::time::Duration;

use backlings_base::supervise::Outcome;

use super::failure::AbnormalExit;
use super::kit_events::KitReport;
use crate::toolchains::rust::libtest::report::{Report, TestResult};

/// The maximum number of simulator notes in a verdict.
pub(super) const MAX_SIMULATOR_NOTES: usize = 8;

/// One run of the test binary.
pub(crate) struct Run {
    pub(crate) report: Report,
    pub(crate) kit: KitReport,
    pub(crate) outcome: Outcome,
    /// The failure that a scheduled run has reported.
    pub(crate) first_shown: Option<String>,
}

/// The combined results of running an exercise's tests.
#[derive(Default)]
pub(crate) struct Results {
    /// Each test's name and result. The result is `None` if the test did not finish.
    pub(crate) tests: Vec<(String, Option<TestResult>)>,
    /// The names and output of the passing tests that printed something.
    pub(crate) printed: Vec<(String, String)>,
    /// Whether the passing tests printed too much for their output to be collected.
    pub(crate) printed_too_much: bool,
    /// The failure that a scheduled run has reported.
    pub(crate) first_shown: Option<String>,
    /// Whether the run was stopped because a test exceeded its own deadline.
    pub(crate) stopped: bool,
    /// How the run ended abnormally, if it did, and in which test.
    pub(crate) abnormal_exit: Option<(AbnormalExit, Option<String>)>,
    /// The stderr of the run that ended abnormally, which may contain a panic.
    pub(crate) crash_output: String,
    /// Any output other than libtest's.
    pub(crate) output: Vec<u8>,
    /// What the kit has reported in its events.
    pub(crate) kit: KitReport,
    /// The number of processes that the tests left running.
    pub(crate) left_behind: usize,
    /// The total wall-clock time.
    pub(crate) wall: Duration,
    /// The total CPU time.
    pub(crate) processor: Duration,
}

/// How many bytes of each stream to retain.
pub(super) const KEEP: usize = 64 << 10;

impl Results {
    pub(super) fn has_culprit(&self) -> bool {
        let abnormal_exit = self.abnormal_exit.as_ref();
        abnormal_exit.is_some_and(|(_, test)| test.is_some())
    }

    /// Adds a run's output, its events and its times, but not its tests' results.
    pub(super) fn add_output_and_times(&mut self, run: &mut Run) {
        append_capped(&mut self.output, &run.report.other);
        self.printed.extend_from_slice(&run.report.printed);
        self.kit.extend(take(&mut run.kit));

        self.left_behind += run.outcome.left_behind;
        self.wall += run.outcome.wall;
        self.processor += run.outcome.cpu;
    }
}

pub(super) fn append_capped(output: &mut Vec<u8>, bytes: &[u8]) {
    let room = KEEP.saturating_sub(output.len()).min(bytes.len());
    output.extend_from_slice(&bytes[..room]);
}
