//! Counts the learner's progress.

pub(crate) mod parts;
pub(crate) mod step;

use backlings_course::Exercise;
use backlings_progress::Progress;

use crate::inclusion::{is_included, is_optional};
use step::Step;

/// The count that every screen shows as the learner's progress. It includes the warm-up if they
/// chose it, but no optional exercises or mock interviews. A skipped exercise or a lab without a server
/// only counts with the steps that have passed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Completion {
    pub done: usize,
    pub total: usize,
}

impl Completion {
    /// Counts a part of the course. A [`Sequence`](super::Sequence) counts its own steps.
    pub fn of<'c>(progress: &Progress, exercises: impl IntoIterator<Item = &'c Exercise>) -> Self {
        let included = exercises.into_iter().filter(|it| is_included(progress, it));
        included.map(|it| progress.is_done(&it.name)).collect()
    }

    /// Like [`Self::of`], but counts their steps.
    pub fn of_steps<'c>(progress: &Progress, all: impl IntoIterator<Item = &'c Exercise>) -> Self {
        let mut steps = Vec::new();
        for exercise in all.into_iter().filter(|it| !is_optional(progress, it)) {
            let is_included = is_included(progress, exercise);
            let are_done = Step::of(exercise)
                .into_iter()
                .map(|it| it.is_done(progress));
            steps.extend(are_done.filter(|&is_done| is_done || is_included));
        }
        steps.into_iter().collect()
    }
}

/// Counts steps, given whether each one is done.
impl FromIterator<bool> for Completion {
    fn from_iter<I: IntoIterator<Item = bool>>(steps: I) -> Self {
        let mut completion = Self { done: 0, total: 0 };
        for is_done in steps {
            completion.done += usize::from(is_done);
            completion.total += 1;
        }
        completion
    }
}
