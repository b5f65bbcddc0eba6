//! Does the work around a run of the judge: chooses what `check` judges, restores the provided files
//! beforehand, and records the verdict afterwards.

mod check_selection;
mod old_answer;
mod provided_files;
mod recheck;
mod record;
mod revisions;
mod test_filter;
mod waiting;

pub use check_selection::{CheckSelection, narrow_check};
pub use provided_files::restore_provided_files;
pub use recheck::recheck;
pub use record::{Occasion, Recorded, join_group, notes_after_pass, record};
pub use test_filter::may_match_test;
pub use waiting::stages_to_check;
