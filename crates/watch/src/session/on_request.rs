//! Handles a stage that runs in a real container or cluster, which only the learner may start.

use super::{Effect, Notice, Session, Work};
use crate::keybindings::Action;

/// Begins the advice on how to start such a stage.
pub(crate) const NOT_RUN_ON_SAVE: &str = "Saving doesn't run this stage.";

impl Session {
    /// Takes the place of a run after an arrival or a save. It ends any run of the earlier files.
    pub(super) fn await_request(&mut self) -> Vec<Effect> {
        self.work = Work::Idle;
        self.refresh_pager();
        vec![Effect::AwaitRequest(self.current.item)]
    }

    /// Starts the run that the learner has asked for. It counts as an attempt, even without a save.
    pub(super) fn run_on_request(&mut self) -> Vec<Effect> {
        self.show_verdict();
        self.current.has_new_save = true;
        self.start_run()
    }

    /// Returns the notice that says how to start the current exercise's tests, if they are waiting for that.
    pub(crate) fn request_reminder(&self) -> Option<Notice> {
        // Until the learner has edited something, a failure needs every row.
        let has_failure = self
            .current
            .verdict
            .as_ref()
            .is_some_and(|it| !it.verdict.failures.is_empty());
        let is_fixing = has_failure && !self.current.has_new_save;
        if !self.item().runs_on_request || self.is_busy() || is_fixing {
            return None;
        }

        let notice = Notice::info(NOT_RUN_ON_SAVE);
        Some(notice.press(Action::RealCheck, "to build and test your image"))
    }
}
