//! Lets the learner go on once the own tests of a stage or a ticket pass, and follows the check of the
//! other tests.

use std::sync::Arc;

use backlings_judge::StageScope;

use super::{Effect, Judged, Kind, Notice, Overlay, Session, Work};

/// News about the check of a waiting stage or ticket.
#[derive(Clone, Debug)]
pub enum CheckEvent {
    /// The check of the named stage or ticket has started.
    Started { stage: String, is_ticket: bool },
    /// This many of the earlier stages' tests have passed.
    Progress { done: usize, total: usize },
    /// The current exercise wasn't judged, because the check is using its project. A ticket may not
    /// even be open yet.
    Postponed,
    /// The check has no result, so its stage keeps waiting.
    Stopped,
    /// Like [`Self::Stopped`], because the learner has edited the project.
    Edited,
    /// The check has a verdict, which the progress already reflects.
    Ended(Arc<Judged>),
}

/// A check in progress.
#[derive(Clone, Debug)]
pub(crate) struct RunningCheck {
    pub(crate) stage: String,
    pub(crate) is_ticket: bool,
    pub(crate) done: usize,
    /// The number of the earlier stages' tests, or 0 until they begin.
    pub(crate) total: usize,
}

impl Session {
    /// Returns how much the next run tests. Merely looking at a waiting stage doesn't make its code the
    /// one to check, because that may be the next stage's unfinished work.
    pub(super) fn stage_scope(&self) -> StageScope {
        let item = self.item();
        let has_check = match &item.kind {
            Kind::Stage(stage) => !stage.is_bypassed,
            Kind::Ticket => true,
            Kind::Stub | Kind::Incident => false,
        };
        let can_pass = has_check && !self.is_done(item);
        let is_looking_back = self.sequence.is_waiting(&item.name) && !self.current.has_new_save;

        if can_pass && !is_looking_back {
            StageScope::OwnTests
        } else {
            StageScope::All
        }
    }

    pub(super) fn follow_check(&mut self, event: CheckEvent) -> Vec<Effect> {
        match event {
            CheckEvent::Started { stage, is_ticket } => {
                self.forget_failed_check(&stage);
                self.running_check = Some(RunningCheck {
                    stage,
                    is_ticket,
                    done: 0,
                    total: 0,
                });
            }
            CheckEvent::Progress { done, total } => {
                if let Some(check) = &mut self.running_check {
                    check.done = done;
                    check.total = total;
                }
            }
            CheckEvent::Postponed => {
                self.work = Work::Idle;
                self.current.is_postponed = true;
            }
            CheckEvent::Stopped => {
                self.running_check = None;
                return self.judge_postponed();
            }
            CheckEvent::Edited => {
                self.running_check = None;
                // The check may notice a save before the file watcher does. Judging a ticket would also
                // open it, which moves the files that the learner has just changed.
                if self.current.is_postponed && !self.is_at_ticket() {
                    return self.saved();
                }
            }
            CheckEvent::Ended(judged) => {
                self.running_check = None;
                return self.check_ended(judged);
            }
        }
        Vec::new()
    }

    fn check_ended(&mut self, judged: Arc<Judged>) -> Vec<Effect> {
        let is_current = self.item().name == judged.verdict.exercise;
        if is_current {
            self.current.is_postponed = false;
            self.current.verdict = Some(Arc::clone(&judged));
        }

        let stage = &judged.verdict.exercise;
        if !judged.verdict.passed()
            && self.sequence.blocked_by(&self.item().name).is_some()
            && self.sequence.needs(&self.item().name, stage)
        {
            let reason = format!(
                "{stage} failed its check, and {} needs it.",
                self.item().name
            );
            return self.return_to_failed_stage(stage, reason);
        }

        let would_be_put_aside =
            judged.verdict.of_ticket && self.current.is_postponed && self.is_at_ticket();
        if !judged.verdict.passed() && would_be_put_aside {
            let reason = format!("{stage} didn't pass its check, so it stays open.");
            return self.return_to_failed_stage(stage, reason);
        }

        let mut effects = self.judge_postponed();
        if judged.verdict.passed() {
            effects.extend(self.confirm_pass(judged));
        } else if is_current {
            self.passed = None;
            self.notice = None;
        } else {
            // From now on, g leads to the stage.
            self.current.elsewhere = None;
            self.notice = None;
            self.failed_check = Some(judged);
        }

        self.refresh_pager();
        effects
    }

    pub(crate) fn is_at_ticket(&self) -> bool {
        matches!(self.item().kind, Kind::Ticket)
    }

    /// Leaves the current exercise, because the one that has failed its check comes first.
    fn return_to_failed_stage(&mut self, stage: &str, reason: String) -> Vec<Effect> {
        // The learner may be in the middle of a chapter.
        let pager = self.overlay.take_if(|it| matches!(it, Overlay::Pager(_)));

        let effects = self.open_exercise(stage.into());
        self.overlay = pager;
        self.deferred_notice = Some(Notice::warn(reason));
        effects
    }

    /// Updates the stage's pass screen or, if the learner has gone on, says that it is done.
    fn confirm_pass(&mut self, judged: Arc<Judged>) -> Vec<Effect> {
        let mut effects = Vec::new();
        if self.sequence.next(None).is_none() {
            effects.extend(self.check());
        }

        let stage = &judged.verdict.exercise;
        let item = self.shown_item();
        if self.items[item].name == *stage {
            let mut pass = self.pass_screen(item, &judged, true);
            if let Some(provisional) = self.passed.take() {
                pass.moved = provisional.moved;
                pass.how_to_try = provisional.how_to_try;
            }
            self.passed = Some(pass);
            effects.push(Effect::Advise(item, judged));
        } else {
            let notice = Notice::good(format!("{stage} is done. Its check has passed."));
            self.deferred_notice = Some(notice.followed_by(self.deferred_notice.as_ref()));
        }
        effects
    }

    fn judge_postponed(&mut self) -> Vec<Effect> {
        if self.current.is_postponed {
            self.judge()
        } else {
            Vec::new()
        }
    }

    /// Returns the result of a check that failed, unless its stage has passed in another way since.
    pub(crate) fn failed_check(&self) -> Option<&Arc<Judged>> {
        let judged = self.failed_check.as_ref()?;
        let is_open = !self.sequence.is_done(&judged.verdict.exercise);
        (is_open && self.interview.is_none()).then_some(judged)
    }

    pub(super) fn forget_failed_check(&mut self, stage: &str) {
        self.failed_check.take_if(|it| it.verdict.exercise == stage);
    }
}
