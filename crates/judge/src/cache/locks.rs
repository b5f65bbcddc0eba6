//! The lock files with which processes take turns in the cache.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use backlings_base::supervise::Cancel;

use super::STAGE;
use crate::JudgeError;

/// Opens and locks the lock file. Returns the file and whether locking is supported.
pub(crate) fn lock(
    path: &Path,
    cancel: &Cancel,
    waiting: &mut dyn FnMut(),
) -> Result<(fs::File, bool), JudgeError> {
    const PAUSE: Duration = Duration::from_millis(10);
    let file = fs::File::options()
        .create(true)
        .truncate(false)
        .write(true)
        .open(path)?;

    loop {
        match file.try_lock() {
            Ok(()) => return Ok((file, true)),
            Err(fs::TryLockError::WouldBlock) => waiting(),
            // Continue without a lock. That matters only if the same exercise is judged twice
            // concurrently.
            Err(fs::TryLockError::Error(error)) => {
                log::warn!("continuing without a lock on {}: {error}", path.display());
                return Ok((file, false));
            }
        }
        if cancel.is_cancelled() {
            return Err(JudgeError::Cancelled);
        }
        std::thread::sleep(PAUSE);
    }
}

/// Keeps the exercise `name` from being staged until the returned file is closed. Returns `None` if
/// it is staged right now, or if the file system doesn't support locking.
pub fn try_lock(cache: &Path, name: &str) -> Option<fs::File> {
    let path = lock_file(cache, name);
    let file = fs::File::options().write(true).open(path).ok()?;
    file.try_lock().is_ok().then_some(file)
}

/// Returns when the exercise `name` was last staged, or `None` if it never was.
pub(crate) fn last_used(cache: &Path, name: &str) -> Option<SystemTime> {
    fs::metadata(lock_file(cache, name)).ok()?.modified().ok()
}

pub(crate) fn lock_file(cache: &Path, name: &str) -> PathBuf {
    cache.join(STAGE).join(format!("{name}.lock"))
}
