//! Decides which exercises a learner gets, and in which order. It combines the course with the
//! learner's progress and the installed lab servers, and never writes to the disk.

pub mod agenda;
pub mod interview;
pub mod kept_places;
pub mod labs;
pub mod placement;
pub mod plan;
pub mod practice;
mod project;
pub mod quiz;
pub mod reading;
pub mod reviews;
mod schedule;
mod sequence;
pub mod servers;

pub use project::{
    blocked_stage_note, current_project, off_roadmap_note, open_stage, project_note,
    set_first_project,
};
pub use schedule::{reschedule, schedule};
use sequence::is_in_language;
pub use sequence::{
    Completion, blocks, comes_first, first_project, follow_languages, follow_sequence,
    is_for_go_learners, is_in_roadmap, is_optional, is_skipped, main_project, next_pending,
    offered_exercises, requires_switch_to_rust, restart_sequence, roadmap_exercises, roadmap_order,
    sequence, set_rust_exercises, set_skipped, set_warm_up, skipped_lab_note,
};

use backlings_course::{Course, Exercise};
use backlings_progress::Progress;
use jiff::civil::Date;

/// Returns a note for watch mode if the roadmap alone wouldn't have led to `exercise`.
pub fn arrival_note(course: &Course, progress: &Progress, exercise: &Exercise) -> Option<String> {
    project::detour_note(course, progress, exercise)
        .or_else(|| servers::passed_over_note(course, progress, exercise))
}

/// Returns today's date in the local time zone.
pub fn today() -> Date {
    jiff::Zoned::now().date()
}
