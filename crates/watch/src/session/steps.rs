//! Follows a run in progress: its step, its first failure and what its tests are waiting for.

use std::time::Duration;

use backlings_diagnosis::{EarlyResult, ExplainedFailure, ExplainedWait};
use backlings_judge::JudgeStep;

use super::{Session, Work};

impl Session {
    pub(super) fn step(&mut self, id: u64, new: JudgeStep) {
        if let Work::Judging {
            id: running,
            step,
            wait,
            ..
        } = &mut self.work
            && *running == id
        {
            // A test that was stopped can't say that its wait has ended.
            if !matches!(new, JudgeStep::Testing { total: 1.., .. }) {
                *wait = None;
            }
            *step = Some(new);
        }
    }

    pub(super) fn early_result(&mut self, id: u64, new: EarlyResult) {
        let Work::Judging {
            id: running,
            failure,
            wait,
            ..
        } = &mut self.work
        else {
            return;
        };
        if *running != id {
            return;
        }

        match new {
            EarlyResult::Failed(new) if failure.is_none() && !new.is_todo() => {
                *failure = Some(new);
                self.withdraw_unconfirmed_part();
                self.refresh_pager();
            }
            EarlyResult::Failed(_) => {}
            EarlyResult::TestWaiting(new) => {
                *wait = new.map(|new| {
                    let deadline = self.now + new.wait.remaining;
                    Box::new((*new, deadline))
                });
            }
            EarlyResult::OpenPartPassed(number) => self.show_unconfirmed_part(number),
        }
    }

    /// Returns the first failure of the run in progress.
    pub(crate) fn early_failure(&self) -> Option<&ExplainedFailure> {
        match &self.work {
            Work::Judging { failure, .. } => failure.as_deref(),
            _ => None,
        }
    }

    /// Returns what a test is waiting for and for how much longer, unless another one has failed.
    pub(crate) fn wait(&self) -> Option<(&ExplainedWait, Duration)> {
        let Work::Judging {
            wait: Some(wait),
            failure: None,
            ..
        } = &self.work
        else {
            return None;
        };

        let (wait, deadline) = &**wait;
        Some((wait, deadline.saturating_sub(self.now)))
    }
}
