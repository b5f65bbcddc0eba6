//! Does the work around a run of the judge: chooses what `check` judges, restores the provided files,
//! and has the verdict explained and recorded. Start reading in `conclude.rs`.

mod check_selection;
mod conclude;
mod old_answer;
mod provided_files;
mod recheck;
mod record;
mod revisions;
mod test_filter;
mod waiting;

pub use check_selection::{CheckSelection, narrow_check};
pub use conclude::{Annotated, annotate, conclude};
pub use provided_files::restore_provided_files;
pub use recheck::{CheckResult, recheck};
pub use record::{Occasion, RecordStatus, Recorded, join_group, notes_after_pass, record};
pub use test_filter::may_match_test;
pub use waiting::stages_to_check;
