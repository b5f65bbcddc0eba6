//! Resets an exercise, and undoes the last operation.

use anyhow::Result;
use backlings_base::text::first_few;
use backlings_course::Exercise;
use backlings_progress::{Direction, Progress};
use backlings_study::passed_parts;
use backlings_workspace::files::Saved;
use backlings_workspace::rewind::ResetPreview;
use backlings_workspace::{WorkingCopy, answers, rewind, setup};
use jiff::Timestamp;

use super::EffectRunner;
use crate::session::{Event, Notice, Outcome, Question, Reload, ResetSize};

impl EffectRunner {
    pub(super) fn preview_reset(&self, name: &str) -> Option<Event> {
        let exercise = self.version_to_reset(name)?;
        Some(Event::ResetPreviewed(self.reset_preview(&exercise)))
    }

    fn reset_preview(&self, exercise: &Exercise) -> ResetPreview {
        let copy = WorkingCopy::new(&self.workspace, self.course(), exercise);
        ResetPreview::of(copy, &self.store)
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

    pub(super) fn reset(&mut self, item: usize, size: ResetSize) -> Result<Vec<Event>> {
        let name = self.exercise(item).name.clone();
        let part = passed_parts(&self.store, self.exercise(item)) + 1;
        let preview = self.reset_preview(self.exercise(item));

        let (copy, store) = self.editing(item);
        let (saved, result) = match size {
            ResetSize::Exercise => (rewind::reset(copy, store)?, reset_result(&name, &preview)),
            ResetSize::Part => (
                rewind::reset_part(copy, store)?,
                format!("Reset {name} to the start of part {part}."),
            ),
        };

        let mut events = vec![Event::Replaced];
        events.extend(self.reset_report(&name, result, &saved));
        Ok(self.after_replacement(events))
    }

    /// Resets an exercise from the list.
    pub(super) fn reset_other(&mut self, name: &str) -> Result<Vec<Event>> {
        let Some(exercise) = self.version_to_reset(name) else {
            return Ok(Vec::new());
        };
        let before = self.progress().clone();
        let result = reset_result(name, &self.reset_preview(&exercise));

        let course = self.exercise_list.course();
        setup::install_version(&self.workspace, course, &exercise)?;
        let copy = WorkingCopy::new(&self.workspace, course, &exercise);
        let saved = rewind::reset(copy, &mut self.store)?;

        let mut events = Vec::new();
        // The stages of a project share their code, so the current one may need a new verdict.
        if exercise.code_dir() == self.exercise(self.current).code_dir() {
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
            sentences.insert(0, format!("There is nothing to reset in {name}."));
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

        if !is_confirmed && let Some(text) = reversal.question(Timestamp::now()) {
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

fn reset_result(name: &str, preview: &ResetPreview) -> String {
    if preview.other_stages.is_empty() {
        return format!("Reset {name}.");
    }

    let other_stages = first_few(&preview.other_stages);
    format!("Reset {name}, and removed your work on {other_stages}.")
}

fn notice_of(sentences: &[String]) -> Option<Event> {
    (!sentences.is_empty()).then(|| Event::Notice(Notice::info(paragraph(sentences))))
}

/// Joins sentences, which may lack their periods.
pub(super) fn paragraph(sentences: &[String]) -> String {
    let complete = |sentence: &String| format!("{}.", sentence.trim_end_matches('.'));
    Vec::from_iter(sentences.iter().map(complete)).join(" ")
}
