//! Read-only views of the history: statistics, the operations that can be undone, and an index of
//! records. [`summary`] caches the statistics and the index.

pub(crate) mod activity;
pub(crate) mod clock;
pub(crate) mod record_index;
pub(crate) mod summary;
pub(crate) mod undo_log;
