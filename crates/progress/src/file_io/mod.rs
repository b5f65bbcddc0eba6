//! The file operations that all stored files share: paths, locking, atomic writes, and the conflicts
//! that Git and sync programs leave behind.

pub(crate) mod atomic_write;
pub(crate) mod conflict_copies;
pub(crate) mod disk;
pub(crate) mod git_merge;
pub(crate) mod lock;
pub(crate) mod merge_logs;
pub(crate) mod paths;
