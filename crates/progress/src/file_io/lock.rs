//! Acquires the write lock with a timeout.

use std::fs::{File, TryLockError};
use std::io;
use std::path::Path;
use std::time::{Duration, Instant};

use super::atomic_write;
use super::disk::{Disk, Lock};
use crate::error::StateError;

/// How long a writer waits for the lock by default. A write only takes milliseconds.
pub(crate) const DEFAULT_TIMEOUT: Duration = Duration::from_secs(3);

/// Acquires the lock. If `timeout` expires, the error names the process that holds it.
pub(crate) fn acquire(disk: &dyn Disk, path: &Path, timeout: Duration) -> Result<Lock, StateError> {
    let start = Instant::now();
    let mut pause = Duration::from_millis(1);
    loop {
        match disk.try_lock(path) {
            Ok(Some(lock)) => return Ok(lock),
            Ok(None) if start.elapsed() >= timeout => {
                return Err(StateError::Busy {
                    path: path.to_path_buf(),
                    holder: holder(disk, path),
                    waited: timeout,
                });
            }
            // No system call waits for a file lock with a timeout, so we have to poll.
            Ok(None) => std::thread::sleep(pause),
            Err(_) if atomic_write::is_dir(disk, path) => {
                atomic_write::move_aside(disk, path).map_err(StateError::io("rename", path))?;
            }
            Err(source) => return Err(StateError::io("lock", path)(source)),
        }
        pause = (pause * 2).min(Duration::from_millis(50));
    }
}

/// Returns whether the file system at `path` supports locks. Some network and container file
/// systems don't.
pub fn locks_work(path: &Path) -> bool {
    // Some file systems only grant an exclusive lock on a file that is open for writing.
    let Ok(file) = File::options().write(true).open(path) else {
        return true;
    };
    !matches!(file.try_lock(), Err(TryLockError::Error(_)))
}

/// Reads the process ID from the lock file, if possible.
fn holder(disk: &dyn Disk, path: &Path) -> Option<u32> {
    let bytes: io::Result<Vec<u8>> = atomic_write::read(disk, path, 64);
    std::str::from_utf8(&bytes.ok()?).ok()?.trim().parse().ok()
}
