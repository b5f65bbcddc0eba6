//! The staging directory, which combines the learner's files with the course's original tests.
//!
//! It mirrors the workspace layout, so paths in compiler messages and panics match the learner's
//! files.

use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use std::{fs, io};

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use backlings_base::supervise::Cancel;
use backlings_course::File;

use crate::{JudgeError, JudgeStep, Request};

/// The cache subdirectory that corresponds to the workspace root.
const STAGE: &str = "stage";

/// A staged exercise. While it exists, no other process can stage the same exercise, provided the
/// file system supports locking.
pub struct Stage {
    /// The directory that corresponds to the workspace root.
    pub root: PathBuf,
    /// The staged exercise directory.
    pub dir: PathBuf,
    /// The staged exercise directory, if the exercise has data files. Its tests run there.
    pub data: Option<PathBuf>,
    /// Whether the lock is held. This is false if the file system doesn't support locking.
    pub(crate) is_locked: bool,
    _lock: fs::File,
}

impl Stage {
    /// Stages an exercise in the cache. If another process is judging the same exercise, waits
    /// until it finishes or the wait is canceled.
    pub fn create(request: &Request<'_>, original_files: &[File]) -> Result<Self, JudgeError> {
        let cache = &request.judge.cache;
        let exercise = request.exercise;
        let root = cache.join(STAGE);
        let dir = root.join(exercise.dir());
        fs_util::create_dir_all(&dir)?;

        let on_wait = &mut || request.report(JudgeStep::Waiting);
        let (lock, is_locked) = lock(&lock_file(cache, &exercise.name), request.cancel, on_wait)?;
        // If this fails, the exercise's build outputs are evicted sooner, which only costs time.
        lock.set_modified(SystemTime::now())
            .log_error("recording when the exercise was staged");

        let mut files: Vec<&File> = Vec::new();
        // A project is built in its own directory.
        if !exercise.edits_project() {
            files.extend(&request.sources.files);
        }
        let course_files = original_files
            .iter()
            .filter(|file| !exercise.files.contains(&file.name));
        files.extend(course_files);

        let names: Vec<&str> = files.iter().map(|file| file.name.as_str()).collect();
        clean(&dir, "", &names)?;
        for file in files {
            fs_util::write(&dir.join(&file.name), &file.bytes)?;
        }

        Ok(Self {
            root,
            data: (!exercise.data.is_empty()).then(|| dir.clone()),
            dir,
            is_locked,
            _lock: lock,
        })
    }
}

/// Returns when the exercise `name` was last staged, or `None` if it never was.
pub(crate) fn last_used(cache: &Path, name: &str) -> Option<SystemTime> {
    fs::metadata(lock_file(cache, name)).ok()?.modified().ok()
}

/// Keeps the exercise `name` from being staged until the returned file is closed. Returns `None` if
/// it is staged right now, or if the file system doesn't support locking.
pub fn try_lock(cache: &Path, name: &str) -> Option<fs::File> {
    let path = lock_file(cache, name);
    let file = fs::File::options().write(true).open(path).ok()?;
    file.try_lock().is_ok().then_some(file)
}

fn lock_file(cache: &Path, name: &str) -> PathBuf {
    cache.join(STAGE).join(format!("{name}.lock"))
}

/// Removes everything in `dir` except `files` and the directories that contain them.
pub fn clean(dir: &Path, prefix: &str, files: &[&str]) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        let name = format!("{prefix}{}", entry.file_name().to_string_lossy());
        let inner = format!("{name}/");
        if !entry.file_type()?.is_dir() {
            // Also remove symlinks that a test left behind, because we would write through them.
            if !entry.file_type()?.is_file() || !files.contains(&name.as_str()) {
                fs::remove_file(entry.path())?;
            }
        } else if files.iter().any(|file| file.starts_with(&inner)) {
            clean(&entry.path(), &inner, files)?;
        } else {
            fs::remove_dir_all(entry.path())?;
        }
    }
    Ok(())
}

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
