//! Gets along with the learner's Git repository: creates it, says what it ignores and how it merges,
//! keeps copies of secrets out of it, and notices when Git has changed the files.

mod checkout;
mod conflicts;
mod copies;
mod ignore_files;
mod ignored_copies;
mod merged_edits;
mod repository;
pub mod rules;

pub use checkout::is_work_set_aside;
pub use ignored_copies::{ignore_copies, tracked_copies_note};
pub use repository::{
    FirstCommit, create_repository, make_first_commit, record_repository_choice,
    should_offer_repository,
};

pub(crate) use checkout::wrote_last;
pub(crate) use conflicts::{Conflicts, Side};
pub(crate) use merged_edits::{MergedEdit, dismiss_merged_edits, merged_edits};
pub(crate) use repository::create_repository_if_needed;
