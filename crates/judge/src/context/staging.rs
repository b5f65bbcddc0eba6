//! The staging directory, which combines the learner's files with the course's original tests.
//!
//! It mirrors the workspace layout, so paths in compiler messages and panics match the learner's
//! files.

use std::fs;
use std::path::PathBuf;
use std::time::SystemTime;

use backlings_base::fs_util;
use backlings_base::logging::LogError;
use backlings_course::File;

use crate::cache::STAGE;
use crate::cache::locks::{lock, lock_file};
use crate::{JudgeError, JudgeStep, Request, cleanup};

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
        cleanup::remove_others(&dir, "", &names)?;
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
