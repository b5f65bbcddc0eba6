//! Decides which exercise comes next, and explains why when it isn't the next one on the roadmap.

pub mod catch_up;
pub(crate) mod choices;
pub(crate) mod project;
pub(crate) mod sequence;
pub mod servers;

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;

use crate::note::Note;

/// Returns a note for watch mode if the roadmap alone wouldn't have led to `exercise`, or if the
/// learner is behind on a project.
pub fn arrival_note(course: &Course, progress: &Progress, exercise: &Exercise) -> Option<Note> {
    project::detour_note(course, progress, exercise)
        .or_else(|| servers::passed_over_note(course, progress, exercise))
        .or_else(|| catch_up::behind_note(course, progress, exercise))
}
