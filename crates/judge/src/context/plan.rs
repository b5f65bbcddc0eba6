//! Describes which tests to run and how.

use std::sync::Arc;
use std::time::Duration;

use backlings_course::Exercise;

use crate::{Verdict, VerdictKind};

/// Starting the failed tests first takes a second process, which only pays off if a run takes at
/// least this long.
const SLOW_RUN: Duration = Duration::from_millis(200);

/// Selects some of an exercise's tests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TestFilter {
    /// The tests whose names contain this string, as with `cargo test`.
    Contains(String),
    /// The test with this name, as it appears in a verdict.
    Exact(String),
    /// The Rust tests with these names.
    AnyOf(Vec<String>),
    /// All tests but those with these names.
    Except(Vec<String>),
    /// The Rust tests whose names don't contain `part`, among those that another filter selects.
    Lacks {
        part: String,
        among: Option<Box<Self>>,
    },
}

impl TestFilter {
    /// Returns whether the filter selects the test that libtest calls `name`.
    pub(crate) fn matches(&self, name: &str, prefix: &str) -> bool {
        match self {
            Self::Contains(part) => name.contains(part),
            Self::Lacks { part, among } => {
                !name.contains(part) && among.as_ref().is_none_or(|it| it.matches(name, prefix))
            }
            Self::Exact(test) => libtest_names(test, prefix).iter().any(|full| full == name),
            Self::AnyOf(tests) => tests
                .iter()
                .any(|test| libtest_names(test, prefix).contains(&name.into())),
            Self::Except(tests) => !tests.iter().any(|test| format!("{prefix}{test}") == name),
        }
    }

    /// Returns the filter without `prefix`, if it starts with that.
    pub(crate) fn strip_prefix(&self, prefix: &str) -> Option<Self> {
        Some(match self {
            Self::Contains(part) => Self::Contains(part.strip_prefix(prefix)?.into()),
            Self::Exact(test) => Self::Exact(test.strip_prefix(prefix)?.into()),
            Self::AnyOf(_) | Self::Except(_) | Self::Lacks { .. } => return None,
        })
    }

    /// Returns the libtest arguments that apply the filter.
    pub(crate) fn arguments(&self, prefix: &str) -> Vec<String> {
        match self {
            // Without `--`, libtest would parse a filter that starts with a dash as an option.
            Self::Contains(part) => vec!["--".into(), part.clone()],
            Self::Lacks { part, among } => {
                let mut arguments = vec!["--skip".into(), part.clone()];
                arguments.extend(among.iter().flat_map(|it| it.arguments(prefix)));
                arguments
            }
            Self::Exact(test) => Self::AnyOf(vec![test.clone()]).arguments(prefix),
            Self::AnyOf(tests) => {
                let mut arguments = vec!["--exact".into()];
                arguments.extend(tests.iter().flat_map(|test| libtest_names(test, prefix)));
                arguments
            }
            Self::Except(tests) => {
                let mut arguments = vec!["--exact".into()];
                for test in tests {
                    arguments.extend(["--skip".into(), format!("{prefix}{test}")]);
                }
                arguments
            }
        }
    }
}

/// Returns the names that libtest may use for a test in a verdict. The course's tests have the
/// prefix, but the learner's own tests may not.
pub(crate) fn libtest_names(test: &str, prefix: &str) -> [String; 2] {
    [format!("{prefix}{test}"), test.to_string()]
}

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
    show_output: false,
    stage_scope: StageScope::All,
};

impl TestPlan {
    /// Creates a plan for a learner who is waiting for the result.
    pub fn interactive(filter: Option<TestFilter>, show_output: bool) -> Self {
        Self {
            interactive: true,
            filter,
            first: Vec::new(),
            open_part: None,
            show_output,
            stage_scope: StageScope::All,
        }
    }

    pub(crate) fn is_background(&self) -> bool {
        matches!(self.stage_scope, StageScope::Background(_))
    }

    /// Returns the tests that are worth starting first in the run after `previous`.
    pub fn failed_first(previous: &Verdict) -> Vec<String> {
        // Two processes can't share a stage's servers.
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
