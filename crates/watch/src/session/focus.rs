//! Decides which tests run, and whose output is shown.

use backlings_judge::{TestFilter, TestPlan, Verdict, VerdictKind};

use super::{Effect, Notice, Session};
use crate::keybindings::Action;

impl Session {
    /// Returns the plan for the next run.
    pub(super) fn test_plan(&self) -> TestPlan {
        let filter = self.current.focus.clone().map(TestFilter::Exact);
        TestPlan {
            first: self.current.failed_first.clone(),
            open_part: self.part_to_test(),
            is_scheduled: true,
            stage_scope: self.stage_scope(),
            ..TestPlan::interactive(filter, self.show_output)
        }
    }

    /// Returns the name of the failing test that the learner can focus on.
    pub(super) fn failure_to_focus(&self) -> Option<&str> {
        if self.is_not_started() || self.passed.is_some() || self.item().runs_on_request {
            return None;
        }
        let verdict = &self.current.verdict.as_ref()?.verdict;
        let stopped_test = verdict.kind.culprit().map(String::as_str);

        // The screen shows a bug first, even if a later test ended the run.
        match verdict.first_failure() {
            Some(failure) if !failure.is_todo() || stopped_test.is_none() => Some(&failure.test),
            _ => stopped_test,
        }
    }

    pub(super) fn toggle_focus(&mut self) -> Vec<Effect> {
        if self.current.focus.take().is_some() {
            return self.judge();
        }
        if self.item().runs_on_request {
            let text = "This stage's tests are one scenario, so they always run together.";
            self.notice = Some(Notice::info(text));
            return Vec::new();
        }
        let Some(test) = self.failure_to_focus().map(str::to_string) else {
            self.notice = Some(Notice::info("There is no failing test to focus on."));
            return Vec::new();
        };
        let notice = Notice::info("Only this test will run until it passes.");
        self.notice = Some(notice.press(Action::Focus, "to run all tests again"));
        self.current.focus = Some(test);
        self.judge()
    }

    pub(super) fn toggle_output(&mut self) -> Vec<Effect> {
        self.show_output = !self.show_output;
        self.notice = Some(if self.show_output {
            Notice::info("Showing the output of passing tests.")
                .press(Action::ShowOutput, "to hide it")
        } else {
            Notice::info("Hiding the output of passing tests.")
        });
        self.judge()
    }

    /// Ends the focus if the test passed or no longer exists. Returns whether it did, in which case
    /// all tests have to run.
    pub(super) fn end_focus(&mut self, verdict: &Verdict) -> bool {
        let ended = matches!(
            verdict.kind,
            VerdictKind::Passed | VerdictKind::NoTests { .. }
        );
        if !ended {
            return false;
        }

        let Some(test) = self.current.focus.take() else {
            return false;
        };
        if verdict.passed() {
            let text = format!("{test} passes now. Running all tests again.");
            self.notice = Some(Notice::good(text));
        }
        true
    }
}
