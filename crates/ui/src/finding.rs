//! What a command shows about a project's tests while they are still running.

use std::time::Instant;

use backlings_diagnosis::{EarlyResult, ExplainedFailure, ExplainedWait};
use backlings_judge::Wait;

use crate::{Style, output, verdict};

pub(crate) enum Finding {
    None,
    /// The part with this number has passed its own tests.
    PartPassed(usize),
    /// A test is waiting until this time.
    Wait(Box<ExplainedWait>, Instant),
    /// The first failure, which stays.
    Failure(Box<ExplainedFailure>),
}

impl Finding {
    /// Follows the run. Returns whether there is something new to say.
    pub(crate) fn update(&mut self, result: EarlyResult) -> bool {
        let (finding, is_new) = match result {
            _ if matches!(self, Self::Failure(_)) => return false,
            EarlyResult::Failed(failure) => (Self::Failure(failure), true),
            EarlyResult::OpenPartPassed(number) => (Self::PartPassed(number), true),
            EarlyResult::TestWaiting(Some(explained)) => {
                let deadline = Instant::now() + explained.wait.remaining;
                let is_new = !self.is_about(&explained.wait);
                (Self::Wait(explained, deadline), is_new)
            }
            EarlyResult::TestWaiting(None) => (Self::None, false),
        };
        *self = finding;
        is_new
    }

    fn is_about(&self, wait: &Wait) -> bool {
        matches!(self, Self::Wait(shown, _) if shown.wait.test == wait.test && shown.wait.expected == wait.expected)
    }

    pub(crate) fn lines(&self, rows: usize) -> Vec<String> {
        let style = &Style::stderr();
        let width = output::columns().unwrap_or(usize::MAX);
        match self {
            Self::None => Vec::new(),
            Self::PartPassed(number) => vec![verdict::part_tests_passed(*number, style)],
            Self::Wait(wait, deadline) => {
                let remaining = deadline.saturating_duration_since(Instant::now());
                verdict::wait(wait, remaining, width, Some(rows), style)
            }
            Self::Failure(failure) => verdict::failure(failure, width, Some(rows), style),
        }
    }
}
