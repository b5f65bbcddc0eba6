//! Resets an exercise, and undoes the last operation.

use anyhow::Result;
use backlings_progress::Direction;
use backlings_study::passed_parts;
use backlings_workspace::files::Saved;
use backlings_workspace::{WorkingCopy, answers, rewind, setup};
use jiff::Timestamp;

use super::EffectRunner;
use crate::session::{Event, Notice, Question, Reload, ResetSize};

impl EffectRunner {
    pub(super) fn reset(&mut self, item: usize, size: ResetSize) -> Result<Vec<Event>> {
        let name = self.exercise(item).name.clone();
        let part = passed_parts(&self.store, self.exercise(item)) + 1;

        let (copy, store) = self.editing(item);
        let (saved, action) = match size {
            ResetSize::Exercise => (rewind::reset(copy, store)?, format!("Reset {name}.")),
            ResetSize::Part => (
                rewind::reset_part(copy, store)?,
                format!("Reset {name} to the start of part {part}."),
            ),
        };

        let notice = self.reset_notice(&name, &action, &saved);
        Ok(self.after_replacement(vec![Event::Replaced(notice)]))
    }

    /// Resets an exercise from the list, in the version that the learner is working on.
    pub(super) fn reset_other(&mut self, name: &str) -> Result<Vec<Event>> {
        let course = self.exercise_list.course();
        let Some(listed) = course.exercise(name) else {
            return Ok(Vec::new());
        };

        let listed_copy = WorkingCopy::new(&self.workspace, course, listed);
        let exercise = answers::version_to_judge(listed_copy, self.store.progress());
        setup::install_version(&self.workspace, course, &exercise)?;
        let copy = WorkingCopy::new(&self.workspace, course, &exercise);
        let saved = rewind::reset(copy, &mut self.store)?;

        // The stages of a project share their code, so the current one may need a new verdict.
        let notice = self.reset_notice(name, &format!("Reset {name}."), &saved);
        let event = if exercise.code_dir() == self.exercise(self.current).code_dir() {
            Event::Replaced(notice)
        } else {
            Event::Notice(notice)
        };

        if self.exercise_list.is_outdated(self.progress()) {
            self.files.ignore_writes_so_far();
            self.events_after_reload = vec![event];
            return Ok(vec![Event::Outdated(Reload::Place)]);
        }
        Ok(self.after_replacement(vec![event]))
    }

    fn reset_notice(&self, name: &str, action: &str, saved: &Saved) -> Notice {
        if self.store.operation_has_steps() {
            Notice::good(format!("{action}{}", self.undo_note(saved)))
        } else {
            Notice::info(format!("There is nothing to reset in {name}."))
        }
    }

    /// Undoes the last operation. Asks first if it is old, or work has followed it.
    pub(super) fn undo(&mut self, is_confirmed: bool) -> Result<Vec<Event>> {
        let course = self.exercise_list.course();
        let reversals = rewind::reversals(&self.workspace, course, &self.store, Direction::Undo)?;
        let Some(reversal) = reversals.into_iter().next() else {
            let name = &self.exercise(self.current).name;
            return Ok(vec![Event::Notice(Notice::info(format!(
                "There is nothing to undo. `backlings restore {name} --list` lists your earlier code."
            )))]);
        };

        if !is_confirmed && let Some(text) = reversal.question(Timestamp::now()) {
            return Ok(vec![Event::Ask(Question::Undo { text })]);
        }

        let before = self.store.progress().clone();
        let undone = reversal.perform(&mut self.store)?;
        let text = undone.describe(&self.workspace).join(" ");
        let events = vec![Event::Replaced(Notice::good(text))];

        let progress = self.progress();
        let current_name = &self.exercise(self.current).name;
        let has_moved = progress.current.as_ref() != Some(current_name);
        let reload = if progress.languages != before.languages {
            Reload::Version
        } else if has_moved || self.exercise_list.is_outdated(progress) {
            Reload::Place
        } else {
            return Ok(self.after_replacement(events));
        };

        self.files.ignore_writes_so_far();
        self.events_after_reload = events;
        Ok(vec![Event::Outdated(reload)])
    }

    /// Says that `u` brings replaced code back, and then where it was saved, which a small panel cuts off.
    pub(super) fn undo_note(&self, saved: &Saved) -> String {
        format!(" Press u to undo.{}", self.backup_note(saved))
    }
}
