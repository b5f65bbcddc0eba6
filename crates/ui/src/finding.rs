//! What a command shows about a project's tests while they are still running.

use std::time::Instant;

use backlings_judge::{Failure, JudgeStep, Wait};

use crate::{Style, output, verdict};

pub(crate) enum Finding {
    None,
    /// The part with this number has passed its own tests.
    PartPassed(usize),
    /// A test is waiting until this time.
    Wait(Box<Wait>, Instant),
    /// The first failure, which stays.
    Failure(Box<Failure>),
}

impl Finding {
    /// Follows a step of the run. Returns whether there is something new to say.
    pub(crate) fn update(&mut self, step: &JudgeStep) -> bool {
        let (finding, is_new) = match step {
            _ if matches!(self, Self::Failure(_)) => return false,
            JudgeStep::Failed(failure) => (Self::Failure(failure.clone()), true),
            JudgeStep::OpenPartPassed(number) => (Self::PartPassed(*number), true),
            JudgeStep::TestWaiting(Some(wait)) => {
                let deadline = Instant::now() + wait.remaining;
                (Self::Wait(wait.clone(), deadline), !self.is_about(wait))
            }
            _ => (Self::None, false),
        };
        *self = finding;
        is_new
    }

    fn is_about(&self, wait: &Wait) -> bool {
        matches!(self, Self::Wait(shown, _) if shown.test == wait.test && shown.expected == wait.expected)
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
