//! The [`Store`], through which all progress is read and written.

mod code;
mod conflicts;
mod later_passes;
mod legacy_snapshots;
mod part_solutions;
mod transaction;
mod transitions;
mod undo;
mod write;

use std::mem;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::attributes::Attributes;
use backlings_base::logging::LogError;
use jiff::Timestamp;
use jiff::tz::TimeZone;

use crate::error::{Notice, StateError};
use crate::file_io::disk::{Disk, Lock, RealDisk};
use crate::file_io::lock;
use crate::file_io::paths::Paths;
use crate::history::graph::Graph;
use crate::history::operation::Scope;
use crate::history::record::Record;
use crate::history::{self, Entry, Event};
use crate::history_views::activity::Activity;
use crate::history_views::clock::ClockPeriods;
use crate::history_views::record_index::{Place, RecordIndex};
use crate::history_views::summary::Summarizer;
use crate::model::change::diff;
use crate::model::{Names, Progress};
use crate::progress_file::ProgressFile;
use crate::progress_file::browsing::Opened;
use crate::progress_file::recover::{self, Loaded, Stamp};
use crate::snapshots::revisions::{Revision, RevisionsDir, Tested};
use crate::snapshots::{self, Snapshot, SnapshotContents};

pub use code::{Code, SnapshotLog};
pub use transitions::WasReset;

/// A workspace's persistent progress.
///
/// Reading requires neither the lock nor write permission. Each write holds the lock for a few
/// milliseconds and starts from the latest data on disk, so concurrent processes don't lose each
/// other's updates.
pub struct Store {
    disk: Box<dyn Disk>,
    paths: Paths,
    loaded: Loaded,
    /// The operation that new records belong to.
    scope: Option<Scope>,
    /// Whether the latest operation has written any record.
    operation_has_steps: bool,
    /// Whether earlier writes have been synced and leftover temporary files removed.
    is_synced: bool,
    lock_timeout: Duration,
    notices: Vec<Notice>,
}

/// A pass to record.
#[derive(Clone, Copy, Debug)]
pub struct Passed<'a> {
    /// The exercise's name.
    pub exercise: &'a str,
    /// The exercise's directory, as `NN_topic/NAME`.
    pub folder: &'a str,
    /// The hash of the files that passed, in hexadecimal.
    pub hash: &'a str,
    /// The time of the pass.
    pub at: Timestamp,
    /// The compile time.
    pub compile: Duration,
    /// The test run time.
    pub run: Duration,
}

impl Store {
    /// Opens the store in `dir`, which doesn't have to exist yet, and repairs corrupted files.
    ///
    /// # Errors
    /// Fails if a file exists but is unreadable. A read-only directory is not an error.
    pub fn open(dir: &Path) -> Result<(Self, Vec<Notice>), StateError> {
        Self::open_on(Box::new(RealDisk), dir)
    }

    /// Like [`Self::open`], but uses `disk`.
    ///
    /// # Errors
    /// See [`Self::open`].
    pub fn open_on(disk: Box<dyn Disk>, dir: &Path) -> Result<(Self, Vec<Notice>), StateError> {
        let paths = Paths::of(dir);
        let mut store = Self {
            loaded: recover::load(&*disk, &paths)?,
            disk,
            paths,
            scope: None,
            operation_has_steps: false,
            is_synced: false,
            lock_timeout: lock::DEFAULT_TIMEOUT,
            notices: Vec::new(),
        };
        store.repair();

        let notices = store.take_notices();
        Ok((store, notices))
    }

    /// Sets how long to wait for another writer. The default is 3 seconds.
    pub fn set_lock_timeout(&mut self, lock_timeout: Duration) {
        self.lock_timeout = lock_timeout;
    }

    /// Returns the progress as of the last read or write.
    pub fn progress(&self) -> &Progress {
        &self.loaded.progress
    }

    /// Returns a value that changes whenever the progress or the history does, in any process.
    pub fn version(&self) -> String {
        let seen = &self.loaded.seen;
        let history = seen.history_bytes();
        format!("{:?} {:?} {history}", seen.progress, seen.browsing)
    }

    /// Returns whether the history has several branches, because nothing has changed since Git merged it.
    pub fn has_unrecorded_merge(&self) -> bool {
        self.loaded.heads.len() > 1
    }

    /// Returns and clears the pending notices for the user.
    pub fn take_notices(&mut self) -> Vec<Notice> {
        mem::take(&mut self.notices)
    }

    /// Reloads if another process has written, and returns whether the progress changed.
    ///
    /// # Errors
    /// See [`Self::open`]. On failure, the previous progress is retained.
    pub fn refresh(&mut self) -> Result<bool, StateError> {
        if Stamp::read(&*self.disk, &self.paths)? == self.loaded.seen {
            return Ok(false);
        }

        let loaded = recover::load(&*self.disk, &self.paths)?;
        let before = mem::replace(&mut self.loaded, loaded);
        self.repair();
        Ok(*self.progress() != before.progress)
    }

    /// Reads, modifies and writes the progress while holding the lock. The history records the change.
    ///
    /// # Errors
    /// Fails if the progress can't be written. It is then unchanged in memory.
    pub fn update<T>(&mut self, change: impl FnOnce(&mut Progress) -> T) -> Result<T, StateError> {
        self.transact(|transaction, _| Ok(transaction.change(change)))
    }

    /// Like [`Self::update`], for what merely looking at the course changes, such as the current
    /// exercise. It touches no file that Git tracks, and reaches the history with the next real change.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn browse(&mut self, change: impl FnOnce(&mut Progress)) -> Result<(), StateError> {
        self.change_browsing(|loaded| {
            let worked = loaded.browsing.revert(&loaded.progress);
            change(&mut loaded.progress);
            loaded.browsing.changes = diff(&worked, &loaded.progress);
        })
    }

    /// Notes that watch mode has started on an exercise, in the same way as [`Self::browse`].
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn note_opened(&mut self, exercise: &str, at: Timestamp) -> Result<(), StateError> {
        let exercise = exercise.to_string();
        self.change_browsing(|loaded| loaded.browsing.opened = Some(Opened { exercise, at }))
    }

    fn change_browsing(&mut self, change: impl FnOnce(&mut Loaded)) -> Result<(), StateError> {
        let _lock = self.lock()?;
        let mut loaded = self.load_to_write()?;

        let before = loaded.browsing.clone();
        change(&mut loaded);
        if loaded.browsing != before {
            loaded.browsing.save(&*self.disk, &self.paths)?;
            loaded.seen.browsing = self.disk.stat(&self.paths.browsing).ok();
        }

        self.loaded = loaded;
        Ok(())
    }

    /// Returns whether an earlier release has left state that the history lacks.
    pub fn has_unrecorded_state(&self) -> bool {
        self.loaded.needs_upgrade()
    }

    /// Records the state that an earlier release has left in the history, unless that has been done.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn record_existing_state(&mut self) -> Result<(), StateError> {
        if self.has_unrecorded_state() {
            self.save()?;
        }
        Ok(())
    }

    /// Records a pass durably: saves a snapshot of `files` (relative paths and contents), appends
    /// to the history and marks the exercise as done. If only the snapshot fails, the pass still
    /// counts and a notice reports the failure.
    ///
    /// # Errors
    /// Fails if the pass can't be recorded.
    pub fn pass<N: AsRef<str>, B: AsRef<[u8]>>(
        &mut self,
        passed: &Passed<'_>,
        files: &[(N, B)],
    ) -> Result<(), StateError> {
        self.pass_and(passed, files, |_| ())
    }

    /// Like [`Self::pass`], but applies a follow-up change in the same write, such as advancing to
    /// the next exercise. `change` sees the exercise as done.
    ///
    /// # Errors
    /// See [`Self::pass`].
    pub fn pass_and<N: AsRef<str>, B: AsRef<[u8]>>(
        &mut self,
        passed: &Passed<'_>,
        files: &[(N, B)],
        change: impl FnOnce(&mut Progress),
    ) -> Result<(), StateError> {
        self.pass_contents(passed, &SnapshotContents::of(files), change)
    }

    /// Like [`Self::pass_and`], for contents that may have attributes.
    pub fn pass_contents(
        &mut self,
        passed: &Passed<'_>,
        contents: &SnapshotContents<'_>,
        change: impl FnOnce(&mut Progress),
    ) -> Result<(), StateError> {
        let code = Code {
            folder: passed.folder,
            contents,
            exercises: &[passed.exercise.to_string()],
        };
        self.pass_code(passed, &code, change)
    }

    /// Records that another hint was shown and returns the new count.
    ///
    /// # Errors
    /// See [`Self::update`].
    pub fn show_hint(&mut self, exercise: &str, at: Timestamp) -> Result<u32, StateError> {
        self.show_hint_if(exercise, at, |_, _| Ok(true))
    }

    /// Like [`Self::show_hint`], but only counts the hint if `is_new` returns `true`. It is called
    /// with the lock and the current count.
    pub fn show_hint_if(
        &mut self,
        exercise: &str,
        at: Timestamp,
        is_new: impl FnOnce(&Lock, u32) -> Result<bool, StateError>,
    ) -> Result<u32, StateError> {
        self.transact(|transaction, lock| {
            let before = transaction.progress().hints_shown(exercise);
            if !is_new(lock, before)? {
                return Ok(before);
            }

            let shown = before.saturating_add(1);
            let mut entry = Entry::event(at, exercise, Event::Hint);
            entry.shown = Some(shown);
            transaction.log(&entry);
            Ok(shown)
        })
    }

    /// Appends an entry to the history, and applies it. Use [`Self::pass`] to record a pass.
    ///
    /// # Errors
    /// Fails if the history can't be written.
    pub fn record(&mut self, entry: &Entry<'_>) -> Result<(), StateError> {
        self.transact(|transaction, _| {
            transaction.log(entry);
            Ok(())
        })
    }

    /// Computes statistics from the history, using the calendar days of `zone`. Results are cached.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn activity(&self, zone: &TimeZone, names: &Names) -> Result<Activity, StateError> {
        self.summarizer(zone, names)
            .activity()
            .map_err(StateError::io("read", &self.paths.history))
    }

    /// See [`Summarizer::look_up`].
    fn look_up(
        &self,
        names: &Names,
        select: &dyn Fn(&RecordIndex) -> Vec<&Place>,
    ) -> Result<(RecordIndex, Vec<Record>), StateError> {
        // The index shares its cache with the statistics, which the commands show in local time.
        self.summarizer(&TimeZone::system(), names)
            .look_up(select)
            .map_err(StateError::io("read", &self.paths.history))
    }

    fn summarizer<'a>(&'a self, zone: &'a TimeZone, names: &'a Names) -> Summarizer<'a> {
        Summarizer {
            disk: &*self.disk,
            path: &self.paths.history,
            cache_dir: self.paths.cache.clone(),
            zone,
            names,
        }
    }

    /// Calls `each` for every history entry about an exercise, in the file's order, and returns the
    /// number of malformed lines. If the result depends on the order, use [`Self::replay`].
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn history(&self, mut each: impl FnMut(&Entry<'_>)) -> Result<usize, StateError> {
        let path = &self.paths.history;
        let unreadable = history::read_from(&*self.disk, path, 0, |line| {
            if !line.entry.exercise.is_empty() {
                each(&line.entry);
            }
        });
        Ok(unreadable.map_err(StateError::io("read", path))?.malformed)
    }

    /// Calls `each` for every history entry about an exercise, in an order that is the same on every
    /// computer.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn replay(&self, mut each: impl FnMut(&Entry<'_>)) -> Result<(), StateError> {
        let path = &self.paths.history;
        history::order::replay(&*self.disk, path, |line| {
            if !line.entry.exercise.is_empty() {
                each(&line.entry);
            }
        })
        .map_err(StateError::io("read", path))
    }

    /// Finds out where in the history the clock was set back.
    ///
    /// # Errors
    /// Fails if the history is unreadable.
    pub fn clock_periods(&self, names: &Names) -> Result<ClockPeriods, StateError> {
        let (index, _) = self.look_up(names, &|_| Vec::new())?;
        Ok(index.periods)
    }

    fn graph(&self) -> Result<Graph, StateError> {
        let path = &self.paths.history;
        Graph::read(&*self.disk, path).map_err(StateError::io("read", path))
    }

    /// Saves a durable snapshot of an exercise's files and returns its directory. If the latest
    /// snapshot has the same contents, it is reused.
    ///
    /// # Errors
    /// Fails if the snapshot can't be saved. The caller must not replace the files in that case.
    pub fn save_snapshot<N: AsRef<str>, B: AsRef<[u8]>>(
        &mut self,
        folder: &str,
        files: &[(N, B)],
        why: &str,
        at: Timestamp,
        hash: &str,
    ) -> Result<PathBuf, StateError> {
        self.save_contents(folder, &SnapshotContents::of(files), why, at, hash)
    }

    /// Like [`Self::save_snapshot`], for contents that may have attributes.
    pub fn save_contents(
        &mut self,
        folder: &str,
        contents: &SnapshotContents<'_>,
        why: &str,
        at: Timestamp,
        hash: &str,
    ) -> Result<PathBuf, StateError> {
        let _lock = self.lock()?;
        snapshots::save(
            &*self.disk,
            &self.paths.dir,
            folder,
            contents,
            why,
            at,
            hash,
        )
    }

    /// Lists the snapshots of the exercise in `folder` (`NN_topic/NAME`), oldest first.
    ///
    /// # Errors
    /// Fails if the snapshot directory is unreadable.
    pub fn snapshots(&self, folder: &str) -> Result<Vec<Snapshot>, StateError> {
        snapshots::list(&*self.disk, &self.paths.dir, folder)
    }

    /// Returns a snapshot's files as `(relative path, contents)` pairs.
    ///
    /// # Errors
    /// Fails if a file is unreadable.
    pub fn load(&self, attempt: &Snapshot) -> Result<Vec<(String, Vec<u8>)>, StateError> {
        snapshots::load(&*self.disk, &attempt.path)
    }

    /// Returns the modes, links and directories in a snapshot of a project.
    ///
    /// # Errors
    /// Fails if one of their paths leads out of the project.
    pub fn load_attributes(&self, attempt: &Snapshot) -> Result<Attributes, StateError> {
        snapshots::attributes(&*self.disk, &attempt.path)
    }

    /// Keeps code that has just been tested among the recent revisions in `folder`.
    ///
    /// # Errors
    /// Fails if the revision can't be written.
    pub fn keep_revision(
        &mut self,
        folder: &str,
        tested: &Tested,
        contents: &SnapshotContents<'_>,
    ) -> Result<(), StateError> {
        contents.check_names()?;
        let dir = self.revisions_dir(folder)?;

        let _lock = self.lock()?;
        self.paths
            .create_local_dir(&*self.disk)
            .and_then(|()| dir.add(tested, contents))
            .map_err(StateError::io("write", &dir.0))
    }

    /// Lists the recently tested revisions in `folder`, newest first.
    ///
    /// # Errors
    /// Fails if `folder` isn't a plain relative path.
    pub fn revisions(&self, folder: &str) -> Result<Vec<Revision>, StateError> {
        Ok(self.revisions_dir(folder)?.list())
    }

    fn revisions_dir(&self, folder: &str) -> Result<RevisionsDir, StateError> {
        let mut path = self.paths.local.join("revisions");
        path.extend(snapshots::parts(folder)?);
        Ok(RevisionsDir(path))
    }

    /// Rewrites the files that have just been loaded if they are corrupted or have a conflict. After a
    /// clean merge, they stay as they are until the next change.
    fn repair(&mut self) {
        if let Err(error) = self.require_known_format(&self.loaded) {
            self.notices.push(Notice(error.to_string()));
        } else if self.loaded.has_markers() {
            self.resolve_git_conflict();
        } else if self.loaded.is_broken() {
            if let Err(error) = self.save() {
                let message = self.loaded.recovery_message(&self.paths, None);
                let text = format!("{message}; the recovered progress could not be saved: {error}");
                self.notices.push(Notice(text));
            }
        } else if let ProgressFile::Good { stored, .. } = &self.loaded.file
            && write::is_far_behind(stored, self.loaded.seen.history_bytes())
        {
            // This only speeds up the next start, so it may fail, for example in a read-only workspace.
            self.save()
                .log_error("bringing the progress file up to date");
        }

        self.merge_conflict_copies();
    }

    /// Brings the files up to date with the progress.
    fn save(&mut self) -> Result<(), StateError> {
        let _lock = self.lock()?;
        let loaded = self.load_to_write()?;
        self.catch_up(loaded)
    }
}
