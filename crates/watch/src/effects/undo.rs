//! Resets an exercise, and undoes the last operation.

use anyhow::Result;
use backlings_course::Exercise;
use backlings_progress::{Direction, Progress};
use backlings_workspace::files::Saved;
use backlings_workspace::rewind::{Losses, ResetPreview};
use backlings_workspace::{WorkingCopy, answers, rewind, setup};
use jiff::Timestamp;

use super::EffectRunner;
use crate::session::{Event, Notice, Outcome, Question, Reload, ResetSize};

impl EffectRunner {
    pub(super) fn preview_reset(&self, name: &str) -> Option<Event> {
        let exercise = self.version_to_reset(name)?;
        let copy = WorkingCopy::new(&self.workspace, self.course(), &exercise);
        Some(Event::ResetPreviewed(ResetPreview::of(copy, &self.store)))
    }

    /// Returns the version of an exercise that is on screen, or else the one that the learner works on.
    fn version_to_reset(&self, name: &str) -> Option<Exercise> {
        let current = self.exercise(self.current);
        if current.name == name {
            return Some(current.clone());
        }

        let listed = self.course().exercise(name)?;
        let copy = WorkingCopy::new(&self.workspace, self.course(), listed);
        Some(answers::version_to_judge(copy, self.progress()))
    }

    pub(super) fn reset(&mut self, name: &str, size: ResetSize) -> Result<Vec<Event>> {
        let Some(exercise) = self.version_to_reset(name) else {
            return Ok(Vec::new());
        };
        let before = self.progress().clone();

        let course = self.exercise_list.course();
        setup::install_version(&self.workspace, course, &exercise)?;
        let copy = WorkingCopy::new(&self.workspace, course, &exercise);
        let preview = ResetPreview::of(copy, &self.store);

        let (saved, result) = match (size, preview.part) {
            (ResetSize::Part, Some(part)) => (
                rewind::reset_part(copy, &mut self.store)?,
                reset_result(&format!("part {} of {name}", part.number), &part.losses),
            ),
            // Another terminal has passed or reset the part since the question.
            (ResetSize::Part, None) => return Ok(Vec::from_iter(self.preview_reset(name))),
            (ResetSize::Exercise, _) => (
                rewind::reset(copy, &mut self.store)?,
                reset_result(name, &preview.whole),
            ),
        };

        let mut events = Vec::new();
        // The stages of a project share their code, so the current one may need a new verdict.
        let is_on_screen = exercise.code_dir() == self.exercise(self.current).code_dir();
        if is_on_screen && self.store.operation_has_steps() {
            events.push(Event::Replaced);
        }
        events.extend(self.reset_report(name, result, &saved));

        let has_moved = self.progress().current != before.current;
        Ok(self.after_operation(&before, has_moved, events))
    }

    /// Reports a reset with its `result`, unless it has changed nothing.
    pub(super) fn reset_report(&self, name: &str, result: String, saved: &Saved) -> Vec<Event> {
        let mut sentences = saved.moved_notes(&self.workspace);

        let mut events = Vec::new();
        if self.store.operation_has_steps() {
            events.push(Event::Outcome(Outcome::undoable(result)));
        } else {
            sentences.insert(
                0,
                format!("Nothing was reset, because you have no new edits in {name}."),
            );
        }
        events.extend(notice_of(&sentences));
        events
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

        if !is_confirmed && let Some(text) = reversal.question(Timestamp::now(), &self.store) {
            return Ok(vec![Event::Ask(Question::Undo { text })]);
        }

        let before = self.store.progress().clone();
        let undone = reversal.perform(&mut self.store)?;
        let outcome = Outcome {
            result: format!("Undid {}.", undone.name()),
            way_back: "`backlings redo` reverses this.",
        };
        let mut events = vec![Event::Replaced, Event::Outcome(outcome)];
        events.extend(notice_of(&undone.exceptions(&self.workspace)));

        let shown_name = &self.exercise(self.current).name;
        let has_moved = self.progress().current.as_ref() != Some(shown_name);
        Ok(self.after_operation(&before, has_moved, events))
    }

    /// Delivers an operation's `events`. If it has moved the learner or changed their list, the exercises
    /// are listed again first, because that clears the screen.
    fn after_operation(
        &mut self,
        before: &Progress,
        has_moved: bool,
        events: Vec<Event>,
    ) -> Vec<Event> {
        let progress = self.progress();
        let reload = if progress.languages != before.languages {
            Reload::Version
        } else if has_moved || self.exercise_list.is_outdated(progress) {
            Reload::Place
        } else {
            return self.after_replacement(events);
        };

        self.files.ignore_writes_so_far();
        self.events_after_reload = events;
        vec![Event::Outdated(reload)]
    }
}

fn reset_result(target: &str, losses: &Losses) -> String {
    match losses.other_code() {
        Some(code) => format!("Reset {target}, and removed {code}."),
        None => format!("Reset {target}."),
    }
}

fn notice_of(sentences: &[String]) -> Option<Event> {
    (!sentences.is_empty()).then(|| Event::Notice(Notice::info(paragraph(sentences))))
}

/// Joins sentences, which may lack their periods.
pub(super) fn paragraph(sentences: &[String]) -> String {
    let complete = |sentence: &String| format!("{}.", sentence.trim_end_matches('.'));
    Vec::from_iter(sentences.iter().map(complete)).join(" ")
}
