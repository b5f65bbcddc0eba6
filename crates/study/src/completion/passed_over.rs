//! Finds the labs that the learner has come to without the programs that they need.

use std::collections::HashSet;

use backlings_course::Exercise;
use backlings_progress::Progress;

use super::State;
use crate::inclusion::{is_optional, is_skipped};

/// The exercises that can't run on this machine, and that no pending one precedes. Only these count as
/// skipped on screen, because the learner can still install what the later ones need.
#[derive(Clone, Debug, Default)]
pub struct PassedOver(HashSet<String>);

impl PassedOver {
    /// Finds them among exercises that are in the learner's order.
    pub fn among(progress: &Progress, exercises: &[&Exercise]) -> Self {
        let mut names = HashSet::new();
        for exercise in exercises {
            let name = &exercise.name;
            if progress.is_done(name)
                || progress.is_skipped(name)
                || is_optional(progress, exercise)
            {
                continue;
            }
            if !is_skipped(progress, exercise) {
                break;
            }
            names.insert(name.clone());
        }
        Self(names)
    }

    pub fn contains(&self, name: &str) -> bool {
        self.0.contains(name)
    }

    /// Returns whether a pending exercise is shown as skipped.
    pub fn shows_as_skipped(&self, progress: &Progress, exercise: &Exercise) -> bool {
        progress.is_skipped(&exercise.name) || self.contains(&exercise.name)
    }

    /// Returns the state to show for one of an exercise's steps.
    pub(crate) fn shown(&self, progress: &Progress, exercise: &Exercise, state: State) -> State {
        match state {
            State::Skipped if !self.shows_as_skipped(progress, exercise) => State::Pending,
            state => state,
        }
    }
}
