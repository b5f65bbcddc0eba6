//! Counts the learner's progress.

pub(crate) mod parts;
pub(crate) mod passed_over;
pub(crate) mod step;

use std::fmt;

use backlings_course::Exercise;
use backlings_progress::Progress;

use crate::inclusion::{is_required_on, is_skipped};
use passed_over::PassedOver;
use step::Step;

/// Where a step or a chapter stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Pending,
    Done,
    /// The learner has skipped it, or it needs a server that isn't installed.
    Skipped,
}

impl State {
    /// A part that has passed stays done when its exercise is skipped.
    pub fn of(progress: &Progress, exercise: &Exercise, step: &Step) -> Self {
        if step.is_done(progress) {
            Self::Done
        } else if is_skipped(progress, exercise) {
            Self::Skipped
        } else {
            Self::Pending
        }
    }
}

/// The count of steps that every screen shows. Skipping a step leaves it in the total.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Completion {
    pub done: usize,
    pub skipped: usize,
    pub total: usize,
}

impl Completion {
    /// Counts the steps of the [required](crate::is_required) ones among exercises that are in order.
    pub fn of<'c>(progress: &Progress, exercises: impl IntoIterator<Item = &'c Exercise>) -> Self {
        Self::on(progress.roadmap(), progress, exercises)
    }

    /// Like [`Self::of`], as if the learner had chosen `roadmap`.
    pub fn on<'c>(
        roadmap: &str,
        progress: &Progress,
        exercises: impl IntoIterator<Item = &'c Exercise>,
    ) -> Self {
        let exercises = Vec::from_iter(exercises);
        let passed_over = PassedOver::among(progress, &exercises);
        Self::of_selection(roadmap, progress, &exercises, &passed_over)
    }

    /// Like [`Self::on`], for exercises whose order says nothing about how far the learner has come.
    pub fn of_selection(
        roadmap: &str,
        progress: &Progress,
        exercises: &[&Exercise],
        passed_over: &PassedOver,
    ) -> Self {
        let mut states = Vec::new();
        for exercise in exercises {
            if !is_required_on(roadmap, progress, exercise) {
                continue;
            }
            for step in Step::of(exercise) {
                let state = State::of(progress, exercise, &step);
                states.push(passed_over.shown(progress, exercise, state));
            }
        }
        states.into_iter().collect()
    }

    /// Returns the number of steps that are neither done nor skipped.
    pub fn remaining(self) -> usize {
        self.total - self.done - self.skipped
    }
}

impl FromIterator<State> for Completion {
    fn from_iter<I: IntoIterator<Item = State>>(steps: I) -> Self {
        let mut completion = Self::default();
        for state in steps {
            completion.done += usize::from(state == State::Done);
            completion.skipped += usize::from(state == State::Skipped);
            completion.total += 1;
        }
        completion
    }
}

/// Formats the count as in "97/311 steps done, 12 skipped".
impl fmt::Display for Completion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{} steps done", self.done, self.total)?;
        if self.skipped > 0 {
            write!(f, ", {} skipped", self.skipped)?;
        }
        Ok(())
    }
}
