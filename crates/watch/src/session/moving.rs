//! Leaves an exercise for later, skips it, and leads back to the learner's work.

use super::{Effect, Notice, Overlay, Question, Session};
use crate::keybindings::{Action, Key};

impl Session {
    /// Goes on. If the exercise is pending, first asks whether to skip it or to leave it for later.
    pub(super) fn next(&mut self) -> Vec<Effect> {
        if self.passed.is_some() {
            return self.go_on();
        }

        let item = self.item();
        let is_pending = !self.is_extra(item) && !self.sequence.has_passed_own_tests(&item.name);
        if is_pending && self.interview.is_none() {
            self.overlay = Some(Overlay::Confirm(Question::MoveOn));
            return Vec::new();
        }
        self.leave()
    }

    pub(super) fn answer_move_on(&mut self, key: Key) -> Vec<Effect> {
        match key {
            Key::Char('n' | 'N') => self.leave(),
            Key::Char('s' | 'S') => self.toggle_skip(self.item().name.clone()),
            _ => Vec::new(),
        }
    }

    pub(super) fn toggle_skip(&mut self, name: String) -> Vec<Effect> {
        // A mock interview rejects a skip, like any other operation that can be undone.
        if self.intercept_in_interview(Action::Undo) {
            return Vec::new();
        }
        vec![Effect::ToggleSkip(name)]
    }

    /// Goes to the next pending exercise. From outside the roadmap, that is where the learner left off.
    fn leave(&mut self) -> Vec<Effect> {
        let name = self.item().name.clone();
        let is_extra = self.is_extra(self.item());
        if is_extra && let Some(next_step) = self.next_step_elsewhere() {
            return self.open_exercise(next_step.into());
        }

        let is_open = |&next: &usize| !self.sequence.is_postponed(&self.items[next].name);
        let Some(next) = self.pending_after(self.current.item).filter(is_open) else {
            let notice = if self.sequence.is_waiting(&name) {
                Notice::info(format!(
                    "Only the check of {name} is left, which runs while this stays open."
                ))
            } else {
                Notice::info("There is no other exercise to go on with.")
                    .press(Action::Agenda, "to see your progress")
            };
            self.notice = Some(notice);
            return Vec::new();
        };

        // Moving clears the notice, so it is set afterward.
        let effects = self.go(next);
        if !is_extra && !self.sequence.has_passed_own_tests(&name) {
            let notice = Notice::info(format!("{name} stays pending."));
            self.notice = Some(notice.press(Action::GoTo, "to go back to it"));
            self.current.elsewhere = Some(name);
        }
        effects
    }

    /// Returns the exercise that was just saved or left, the stage that failed its check, or else the
    /// roadmap's next step if the learner is looking at something else.
    pub(crate) fn destination(&self) -> Option<&str> {
        let failed = self.failed_check().map(|it| it.verdict.exercise.as_str());
        let elsewhere = self.current.elsewhere.as_deref();
        elsewhere.or(failed).or(self.next_step_elsewhere())
    }

    fn next_step_elsewhere(&self) -> Option<&str> {
        let next_step = self.agenda.as_ref()?.week()?.next_exercise()?;
        (next_step != self.item().name).then_some(next_step)
    }

    pub(super) fn go_to_destination(&mut self) -> Vec<Effect> {
        match self.destination() {
            Some(name) => self.open_exercise(name.into()),
            None => Vec::new(),
        }
    }
}
