//! Describes which tests to run and how.

use std::sync::Arc;
use std::time::Duration;

use backlings_course::Exercise;

use crate::{TestFilter, Verdict, VerdictKind};

/// Starting the failed tests first takes a second process, which only pays off if a run takes at
/// least this long.
const SLOW_RUN: Duration = Duration::from_millis(200);

/// How much of a stage's run takes place. Other exercises ignore this.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StageScope {
    /// Its own tests, the soak tests and the earlier stages' tests.
    All,
    /// Only its own tests, where that is possible. The pass is then provisional.
    OwnTests,
    /// Everything that this provisional pass doesn't cover. The run gives way to others, and ends at the
    /// first stage that fails.
    Background(Option<Arc<Verdict>>),
}

/// Which tests to run and how.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TestPlan {
    /// Whether a learner is waiting for the result. If so, failures are reported as they happen,
    /// and the run stops as soon as a test exceeds its own deadline.
    pub interactive: bool,
    /// If set, only these tests run.
    pub filter: Option<TestFilter>,
    /// The tests to start before all others.
    pub first: Vec<String>,
    /// The part that the learner is working on. If set, the run ends with the first part that fails.
    pub open_part: Option<usize>,
    /// How many parts the learner has passed.
    pub parts_passed_before: usize,
    /// Whether a project's tests run in the order that matters to the learner, and end with the first part
    /// or earlier stage that fails. Other exercises ignore this.
    pub is_scheduled: bool,
    /// Whether to collect the output of passing tests.
    pub show_output: bool,
    pub stage_scope: StageScope,
}

/// Runs every test to completion, so that the results are reproducible.
pub(crate) static COMPLETE: TestPlan = TestPlan {
    interactive: false,
    filter: None,
    first: Vec::new(),
    open_part: None,
    parts_passed_before: 0,
    is_scheduled: false,
    show_output: false,
    stage_scope: StageScope::All,
};

impl TestPlan {
    /// Creates a plan for a learner who is waiting for the result.
    pub fn interactive(filter: Option<TestFilter>, show_output: bool) -> Self {
        Self {
            interactive: true,
            filter,
            show_output,
            ..COMPLETE.clone()
        }
    }

    pub(crate) fn is_background(&self) -> bool {
        matches!(self.stage_scope, StageScope::Background(_))
    }

    /// Returns the tests that are worth starting first in the run after `previous`.
    pub fn failed_first(previous: &Verdict) -> Vec<String> {
        // The judge itself remembers a project's failures.
        if previous.of_project {
            return Vec::new();
        }

        let mixed = previous.kind == VerdictKind::TestsFailed && !previous.passed.is_empty();
        // After an infinite loop, more concurrent tests would only delay the first deadline.
        if !mixed || previous.unfinished > 0 || previous.run < SLOW_RUN {
            return Vec::new();
        }
        let failures = previous.failures.iter();
        failures.map(|failure| failure.test.clone()).collect()
    }

    /// Returns the tests that the filter selects, by their libtest names.
    pub(crate) fn select(&self, tests: &[String], exercise: &Exercise) -> Vec<String> {
        let mut tests = tests.to_vec();
        if let Some(filter) = &self.filter {
            tests.retain(|name| filter.matches(name, exercise.test_prefix()));
        }
        tests
    }

    /// Returns whether the test that libtest calls `name` is one of those to start first.
    pub(crate) fn starts_first(&self, name: &str, prefix: &str) -> bool {
        let name = name.strip_prefix(prefix).unwrap_or(name);
        self.first.iter().any(|test| test == name)
    }
}
