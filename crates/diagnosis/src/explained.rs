//! The types that wrap what the judge returns, and add the diagnosis.

use std::ops::Deref;

use backlings_course::advice::ErrorHelp;
use backlings_judge::{Diagnostic, Failure, Location, Verdict, Wait};

use crate::explanation::{Advice, FileNote, Frame, KnownMistake, RuleReference, Trace};

/// A verdict with its explanation. It dereferences to the verdict, which can't be changed through it.
///
/// `failures` and `diagnostics` take the place of the verdict's fields with those names, so that
/// no reader shows the unexplained ones by accident.
#[derive(Clone, Debug)]
pub struct Explained {
    verdict: Verdict,
    /// The failures as a person reads them. A test that hung and ended the run has one too.
    pub failures: Vec<ExplainedFailure>,
    /// The same with their original messages and locations, for scripts.
    pub reported_failures: Vec<ExplainedFailure>,
    /// The compiler's messages, with each error at the learner's line that causes it.
    pub diagnostics: Vec<Diagnostic>,
    pub advice: Option<Advice>,
    pub file_notes: Vec<FileNote>,
    /// Where to learn more about the first compiler error.
    pub error_help: Option<ErrorHelp>,
}

impl Explained {
    /// Returns the known mistake that the sources clearly match, if any.
    pub fn known_mistake(&self) -> Option<&KnownMistake> {
        match &self.advice {
            Some(Advice::Mistake(mistake)) => Some(mistake),
            _ => None,
        }
    }

    pub fn remedy(&self) -> Option<&String> {
        match &self.advice {
            Some(Advice::Remedy(remedy)) => Some(remedy),
            _ => None,
        }
    }

    /// Returns the explanation as if only some of the tests had run.
    pub(crate) fn with_results_of(&self, is_kept: impl Fn(&String) -> bool) -> Self {
        let mut explained = Self::from(self.verdict.with_results_of(&is_kept));
        explained.failures.clone_from(&self.failures);
        explained.failures.retain(|failure| is_kept(&failure.test));
        explained
    }
}

/// Wraps a verdict that needs no explanation, such as that of a run in progress.
impl From<Verdict> for Explained {
    fn from(verdict: Verdict) -> Self {
        let failures = Vec::from_iter(verdict.failures.iter().cloned().map(ExplainedFailure::from));
        Self {
            reported_failures: failures.clone(),
            failures,
            diagnostics: verdict.diagnostics.clone(),
            advice: None,
            file_notes: Vec::new(),
            error_help: None,
            verdict,
        }
    }
}

impl Deref for Explained {
    type Target = Verdict;

    fn deref(&self) -> &Verdict {
        &self.verdict
    }
}

/// A copy of a failure, with shortened logs, and what the diagnosis has found out about it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ExplainedFailure {
    pub(crate) failure: Failure,
    /// The error or the hang in the learner's code.
    pub trace: Option<Trace>,
    /// The rules that the test checks.
    pub rules: Option<RuleReference>,
}

impl ExplainedFailure {
    /// Returns the line of the learner's code that the trace names.
    pub fn frame(&self) -> Option<&Frame> {
        self.trace.as_ref()?.frame.as_ref()
    }

    /// Returns the location of that line, or else where the test failed, unless that is inside the kit.
    pub fn learner_location(&self) -> Option<Location> {
        let reported = self.location.clone().filter(|it| !it.is_in_library());
        self.frame().map(Frame::location).or(reported)
    }
}

impl From<Failure> for ExplainedFailure {
    fn from(failure: Failure) -> Self {
        Self {
            failure,
            ..Self::default()
        }
    }
}

impl Deref for ExplainedFailure {
    type Target = Failure;

    fn deref(&self) -> &Failure {
        &self.failure
    }
}

impl AsRef<Failure> for ExplainedFailure {
    fn as_ref(&self) -> &Failure {
        &self.failure
    }
}

/// A test's wait, and where the learner's code is in the meantime.
#[derive(Clone, Debug)]
pub struct ExplainedWait {
    pub wait: Wait,
    pub trace: Option<Trace>,
}

/// News about a project's tests, which are still running. The variants match those of `JudgeStep`.
#[derive(Clone, Debug)]
pub enum EarlyResult {
    Failed(Box<ExplainedFailure>),
    TestWaiting(Option<Box<ExplainedWait>>),
    OpenPartPassed(usize),
}

/// What the learner's own `main` printed, and how it ended.
#[derive(Clone, Debug)]
pub struct ExplainedMain {
    pub output: String,
    pub ending: Explained,
    /// The remedy for a write that was blocked.
    pub blocked_write: Option<String>,
}
