//! Gets along with the learner's Git repository: creates it, says what it ignores and how it merges,
//! packs the saved code for it, and notices when Git has changed the files.

mod checkout;
mod conflicts;
mod ignore_files;
pub mod packed;
mod repository;
pub mod rules;
mod sharing;

pub use checkout::is_work_set_aside;
pub use repository::{
    FirstCommit, create_repository, make_first_commit, record_repository_choice,
    should_offer_repository,
};

pub(crate) use checkout::{wrote_last, wrote_last_in};
pub(crate) use conflicts::{Conflicts, Side};
pub(crate) use ignore_files::IgnoreFiles;
pub(crate) use repository::create_repository_if_needed;
pub(crate) use sharing::Sharing;
