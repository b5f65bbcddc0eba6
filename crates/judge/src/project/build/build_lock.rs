//! The lock with which `watch`, `run` and `serve` take turns to build and test a project.

use std::fs;
use std::path::Path;

use backlings_base::fs_util;
use backlings_base::supervise::Cancel;

use crate::JudgeError;
use crate::cache::locks;

/// While this value exists, no other backlings process builds the project.
pub(crate) struct BuildLock {
    _file: fs::File,
}

impl BuildLock {
    /// Waits until the lock for the state files at `state` is free, and takes it.
    pub(crate) fn acquire(
        state: &Path,
        cancel: &Cancel,
        waiting: &mut dyn FnMut(),
    ) -> Result<Self, JudgeError> {
        fs_util::create_parent(state)?;
        let (file, _) = locks::lock(&state.with_extension("lock"), cancel, waiting)?;
        Ok(Self { _file: file })
    }

    pub(crate) fn is_held(state: &Path) -> bool {
        fs::File::open(state.with_extension("lock"))
            .is_ok_and(|file| matches!(file.try_lock_shared(), Err(fs::TryLockError::WouldBlock)))
    }
}
