//! The types that describe the result of judging an exercise.

pub(crate) mod environment_error;
pub(crate) mod evidence;
pub(crate) mod facts;
pub(crate) mod filter;
pub mod hashing;
pub(crate) mod location;
pub mod markers;
pub(crate) mod note;
pub(crate) mod parts;
pub(crate) mod sections;
pub(crate) mod sources;
pub(crate) mod step;
pub(crate) mod wait;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use backlings_course::{ContentHash, ExpectedFailure, Parts, Runner, VerdictName};

use evidence::{Rerun, Stack};
use facts::{Facts, FailureKind};
use filter::TestFilter;
use location::Location;
use note::RunNote;
use sources::Sources;

/// The result of judging one set of sources. No other crate changes it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Verdict {
    /// The exercise's name.
    pub exercise: String,
    /// The toolchain that ran the tests.
    pub runner: Runner,
    /// Whether the tests ran the service in a project.
    pub of_project: bool,
    /// Whether that project is a ticket's.
    pub of_ticket: bool,
    /// The exercise's parts.
    pub parts: Parts,
    /// How many of them the learner had passed before this run.
    pub parts_passed_before: usize,
    /// The hash of the sources that were judged.
    pub hash: ContentHash,
    /// The sources that were judged, if they aren't the ones that were submitted. For example, a
    /// project's build can update its lock file.
    pub updated_sources: Option<Box<Sources>>,
    /// The overall result.
    pub kind: VerdictKind,
    /// The tests required for a pass, as listed by the compiled binary, in `tests.rs` order.
    pub expected: Vec<String>,
    /// The tests that passed, in `tests.rs` order.
    pub passed: Vec<String>,
    /// The tests that failed, in `tests.rs` order.
    pub failures: Vec<Failure>,
    /// The failure that the learner saw while a project's other tests were still running.
    pub first_shown: Option<String>,
    /// If set, only these tests ran, so the verdict doesn't show that the exercise is done.
    pub filter: Option<TestFilter>,
    /// Whether a stage's soak and regression tests were left for a later run.
    pub has_deferred_tests: bool,
    /// Whether a stage passed its own tests, so that any failure comes from the tests that follow them.
    pub passed_own_tests: bool,
    /// The number of tests without a result because the run stopped at a test's own deadline.
    pub unfinished: usize,
    /// The output of the passing tests that printed something, if it was requested.
    pub printed: Vec<TestOutput>,
    /// Compiler messages, errors first.
    pub diagnostics: Vec<Diagnostic>,
    /// What the judge found out about a test that exceeded a limit.
    pub rerun: Rerun,
    /// The URLs of the servers and the paths of the tools that a lab's tests used.
    pub lab_variables: Vec<LabVariable>,
    /// What else the learner should know about the run.
    pub notes: Vec<RunNote>,
    /// Output that libtest did not capture, possibly truncated.
    pub output: String,
    /// The wall-clock time spent compiling.
    pub compile: Duration,
    /// The wall-clock time spent running tests.
    pub run: Duration,
    /// The CPU time of the tests, which doesn't depend on the machine's load.
    pub cpu: Duration,
}

/// The overall result of a verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VerdictKind {
    /// Every expected test ran and passed.
    Passed,
    /// At least one test failed.
    TestsFailed,
    /// The code does not compile, or Python can't load it.
    CompileFailed,
    /// The tests exceeded a time limit.
    TimedOut {
        /// The limit.
        after: Duration,
        /// Which limit was exceeded.
        time: TimeLimit,
        /// The test that did not finish, if known.
        test: Option<String>,
    },
    /// The tests were terminated by a signal or exited early.
    Crashed {
        /// A description, such as "stack overflow".
        how: String,
        /// The test that crashed, if known.
        test: Option<String>,
    },
    /// The tests exceeded the memory limit.
    OutOfMemory {
        /// The limit, in bytes.
        limit: u64,
        /// The test that used too much memory, if known.
        test: Option<String>,
    },
    /// The tests exceeded the output limit.
    TooMuchOutput {
        /// The test that printed too much, if known.
        test: Option<String>,
    },
    /// Some required tests were missing, ignored or replaced.
    Tampered {
        /// A description of the problem.
        what: String,
    },
    /// None of the required tests ran, because the learner emptied the file or deleted
    /// `mod tests;`.
    NoTests {
        /// A description of the problem and how to fix it.
        what: String,
    },
    /// An environment error. It is not the learner's fault and does not count as an attempt.
    Environment {
        /// What went wrong.
        what: String,
        /// The suggested action.
        help: String,
    },
}

/// The types of time limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeLimit {
    /// CPU time, summed over all threads and processes.
    Cpu,
    /// The idle timeout: time spent using almost no CPU.
    Idle,
    /// Wall-clock time.
    Wall,
}

impl Default for VerdictKind {
    fn default() -> Self {
        Self::NoTests {
            what: String::new(),
        }
    }
}

impl VerdictKind {
    /// The description of a crash that ran out of stack.
    pub const STACK_OVERFLOW: &str = "stack overflow";

    /// Returns the stable name used in JSON, the history and the documentation.
    pub fn name(&self) -> &'static str {
        self.without_details().as_str()
    }

    /// Returns the test that ended the run, if one did and it is known.
    pub fn culprit(&self) -> Option<&String> {
        match self {
            Self::TimedOut { test, .. }
            | Self::Crashed { test, .. }
            | Self::OutOfMemory { test, .. }
            | Self::TooMuchOutput { test } => test.as_ref(),
            _ => None,
        }
    }

    pub fn without_details(&self) -> VerdictName {
        match self {
            Self::Passed => VerdictName::Passed,
            Self::TestsFailed => VerdictName::TestsFailed,
            Self::CompileFailed => VerdictName::CompileFailed,
            Self::TimedOut { .. } => VerdictName::TimedOut,
            Self::Crashed { .. } => VerdictName::Crashed,
            Self::OutOfMemory { .. } => VerdictName::OutOfMemory,
            Self::TooMuchOutput { .. } => VerdictName::TooMuchOutput,
            Self::Tampered { .. } => VerdictName::Tampered,
            Self::NoTests { .. } => VerdictName::NoTests,
            Self::Environment { .. } => VerdictName::Environment,
        }
    }
}

impl Verdict {
    /// Adds the results of more tests. The first verdict that isn't a pass decides the kind.
    pub(crate) fn append(&mut self, other: Self) {
        if self.passed() {
            self.kind = other.kind;
            self.output = other.output;
            self.first_shown = other.first_shown;
        }
        self.expected.extend(other.expected);
        self.passed.extend(other.passed);
        self.failures.extend(other.failures);
        self.unfinished += other.unfinished;
    }

    /// Creates a verdict without results, from the exercise's name and the hash of its sources.
    pub fn empty(exercise: &str, hash: ContentHash) -> Self {
        Self {
            exercise: exercise.into(),
            hash,
            ..Self::default()
        }
    }

    /// Records why the code doesn't build.
    pub(crate) fn reject(&mut self, diagnostics: Vec<Diagnostic>) {
        self.kind = VerdictKind::CompileFailed;
        self.diagnostics = diagnostics;
    }

    /// Makes this a verdict about `sources`.
    pub(crate) fn update_sources(&mut self, sources: &Sources) {
        if self.hash != sources.hash {
            self.hash = sources.hash;
            self.updated_sources = Some(Box::new(sources.clone()));
        }
    }

    /// Turns this into an environment error, and discards the results because the failure isn't the
    /// learner's fault.
    pub(crate) fn blame(&mut self, EnvironmentError { what, help }: EnvironmentError) {
        self.kind = VerdictKind::Environment { what, help };
        self.failures.clear();
        self.diagnostics.clear();
    }

    /// Returns the verdict as if only some of the tests had run. The others are still expected.
    #[must_use]
    pub fn with_results_of(&self, is_kept: impl Fn(&String) -> bool) -> Self {
        let mut verdict = self.clone();
        verdict.passed.retain(&is_kept);
        verdict.failures.retain(|failure| is_kept(&failure.test));
        verdict
    }

    /// Returns the failure to look into. Unfinished code comes last.
    pub(crate) fn first_failure(&self) -> Option<&Failure> {
        let is_shown = |failure: &Failure| self.first_shown.as_ref() == Some(&failure.test);
        let failures = self.current_failures();
        failures.min_by_key(|failure| (!is_shown(failure), failure.is_todo()))
    }

    /// Summarizes how the sources failed, for comparison with the expected failures of wrong
    /// answers.
    pub fn failure_summary(&self) -> ExpectedFailure {
        let passing = self.presumed_passing();
        let open = self.expected.iter().filter(|test| !passing.contains(test));
        let text = self.failures.iter();
        let text = text.map(|failure| (failure.test.clone(), hashing::hash(&failure.message)));
        ExpectedFailure::new(self.kind.name(), open.cloned().collect())
            .with_messages(text.collect())
    }

    /// Returns the hashes by which a record may know each failing test's message.
    pub fn message_hashes(&self) -> BTreeMap<String, BTreeSet<String>> {
        self.failures
            .iter()
            .map(|failure| (failure.test.clone(), hashing::hashes(failure, self.runner)))
            .collect()
    }

    /// Returns whether the exercise passed or, with a filter, whether the selected tests did.
    pub fn passed(&self) -> bool {
        self.kind == VerdictKind::Passed
    }

    /// Returns how many tests have passed, apart from those of a project's earlier stages.
    pub fn own_pass_count(&self) -> usize {
        let is_own = |test: &&String| !self.of_project || !test.contains("::");
        self.passed.iter().filter(is_own).count()
    }

    /// Returns whether a stage has passed its own tests, but isn't done until the deferred ones pass.
    pub fn is_provisional(&self) -> bool {
        self.passed() && self.has_deferred_tests
    }

    /// Returns whether this verdict counts as an attempt. Passing only some of the tests doesn't,
    /// so it is never recorded.
    pub fn counts(&self) -> bool {
        match self.kind {
            VerdictKind::Environment { .. } => false,
            VerdictKind::Passed => self.filter.is_none(),
            _ => !self.hit_simulator_limit(),
        }
    }

    /// Returns whether a test failed because a simulator can't run a file that may be valid.
    pub(crate) fn hit_simulator_limit(&self) -> bool {
        let mut failures = self.failures.iter();
        failures.any(|failure| failure.is(FailureKind::Unsupported))
    }
}

/// A problem outside the learner's code that prevents an exercise from being judged.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{what}\n{help}")]
pub struct EnvironmentError {
    /// What went wrong.
    pub what: String,
    /// The suggested action.
    pub help: String,
}

impl EnvironmentError {
    /// Creates an error from a description of the problem and a suggested action.
    pub fn new(what: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            what: what.into(),
            help: remedy.into(),
        }
    }
}

/// A test that failed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Failure {
    /// The test's name, without `tests::`.
    pub test: String,
    /// The panic message.
    pub message: String,
    /// Where it panicked: `exercises/…/NAME.rs:12:5`.
    pub location: Option<Location>,
    /// The test's output without the panic, possibly truncated.
    pub output: String,
    /// A Python traceback, or what a stage's test printed to explain the failure, such as the request
    /// and the response.
    pub details: String,
    /// What the kit reported about the failure.
    pub facts: Box<Facts>,
    /// What a Python or Go driver reported about the learner's code.
    pub stack: Option<Box<Stack>>,
}

impl Failure {
    /// Returns whether the test failed because it reached a `todo!`.
    pub fn is_todo(&self) -> bool {
        self.message.starts_with(markers::TODO_PREFIX)
    }

    /// Returns whether the kit has reported this kind of failure.
    pub fn is(&self, kind: FailureKind) -> bool {
        self.facts.kinds.contains(&kind)
    }

    /// Returns whether the code needed too much time, memory or work.
    pub fn is_over_limit(&self) -> bool {
        self.is(FailureKind::CpuLimit)
            || self.is(FailureKind::OperationLimit)
            || self.is(FailureKind::WorkLimit)
    }

    /// Returns whether the message contains one of the `phrases`.
    pub fn says(&self, phrases: &[&str]) -> bool {
        phrases.iter().any(|phrase| self.message.contains(phrase))
    }

    /// Returns the input that the test was checking, such as `max_area([])`, if it reported one.
    pub fn context(&self) -> Option<&str> {
        self.facts.input.as_deref().filter(|it| !it.is_empty())
    }
}

impl AsRef<Self> for Failure {
    fn as_ref(&self) -> &Self {
        self
    }
}

/// The output of a test that passed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TestOutput {
    /// The test's name, without `tests::`.
    pub test: String,
    /// Everything that it printed, possibly truncated.
    pub output: String,
}

/// The severity of a compiler message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// An error that prevents compilation.
    Error,
    /// A warning.
    Warning,
}

/// A compiler message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The severity.
    pub level: Level,
    /// The message as rustc renders it, with ANSI colors.
    pub rendered: String,
    /// The start of the first primary span.
    pub location: Option<Location>,
}

impl Diagnostic {
    /// Returns rustc's error code, such as `E0308`, if this is an error that has one.
    pub fn code(&self) -> Option<String> {
        let title = console::strip_ansi_codes(self.rendered.lines().next()?);
        let (code, _) = title.strip_prefix("error[")?.split_once(']')?;
        Some(code.to_string())
    }
}

/// An environment variable that gives a lab's tests a server's URL, or a tool to run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LabVariable {
    pub name: &'static str,
    /// A URL includes the password, if there is one.
    pub value: String,
}
