//! Runs the learner's own `main` after each verdict, and keeps its result.

use std::sync::Arc;

use backlings_course::ContentHash;
use backlings_diagnosis::ExplainedMain;
use backlings_judge::{OwnMain, VerdictKind};

use super::{Effect, Judged, Session};

/// The latest run of `main`.
#[derive(Clone, Debug)]
pub(crate) struct MainState {
    pub(crate) item: usize,
    hash: ContentHash,
    /// The result, or `None` while it is running.
    pub(crate) run: Option<Arc<ExplainedMain>>,
}

impl Session {
    /// Asks for a run of `main`, if the code that has just been judged has one and can run.
    pub(super) fn start_main(&mut self, item: usize, judged: Arc<Judged>) -> Option<Effect> {
        self.main.take_if(|main| main.item == item);

        let can_run = !matches!(
            judged.verdict.kind,
            VerdictKind::CompileFailed
                | VerdictKind::Environment { .. }
                | VerdictKind::NoTests { .. }
        );
        if judged.own_main != OwnMain::Present || !can_run {
            return None;
        }

        self.main = Some(MainState {
            item,
            hash: judged.verdict.hash,
            run: None,
        });
        Some(Effect::RunMain(item, judged))
    }

    pub(super) fn main_ran(&mut self, item: usize, run: Arc<ExplainedMain>) {
        if let Some(main) = &mut self.main
            && main.item == item
            && main.hash == run.ending.hash
        {
            main.run = Some(run);
            self.refresh_pager();
        }
    }

    /// Forgets a run that hasn't ended, because any new job for the judge cancels it.
    pub(super) fn forget_running_main(&mut self) {
        self.main.take_if(|main| main.run.is_none());
    }

    /// Returns the run that belongs to the verdict or the pass on screen.
    pub(crate) fn shown_main(&self) -> Option<&MainState> {
        let item = match &self.passed {
            Some(pass) => pass.item,
            None if self.current.verdict.is_some() && !self.finished => self.current.item,
            None => return None,
        };
        self.main.as_ref().filter(|main| main.item == item)
    }
}
