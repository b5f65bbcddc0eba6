//! Finds the learner's answer to an exercise: whether they have started it, in which version, and
//! which part they are at.

mod conflicts;
mod current_part;
mod edited_version;
mod inactive;
mod started;

pub use conflicts::keep_answers_in_conflicts;
pub use current_part::current_part;
pub use edited_version::{
    ignored_version_note, select_working_version, version_note, version_to_judge,
    version_to_recheck, working_version,
};
pub use inactive::{mark_unselected_as_inactive, prefer_version, tracks_inactive_answers};
pub use started::{has_changes, is_started, is_untouched};

pub(crate) use current_part::cache_failing_part;
pub(crate) use inactive::{
    has_inactive_answer, inactive_answers_file, mark_as_inactive, other_versions,
};
pub(crate) use started::are_starting_files;
