//! File operations that the history and the other state files share.

pub(crate) mod atomic_write;
pub(crate) mod disk;
pub(crate) mod git_merge;
