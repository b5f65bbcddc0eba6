//! Crash-safe file storage for progress.

pub(crate) mod atomic_write;
pub(crate) mod conflict_copies;
pub(crate) mod disk;
pub mod format;
mod language_keys;
pub mod lock;
pub(crate) mod merge_logs;
pub(crate) mod recover;
pub(crate) mod state_file;
