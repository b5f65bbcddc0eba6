//! Writes a transaction to the history, and then to the progress file.
//!
//! A change is written in this order: snapshot, history (which is synced), progress file (which is replaced
//! atomically). Readers apply the history's newer lines, so a crash in the last step loses nothing, and a
//! command succeeds even if that step fails, as on a full disk.

use std::io;
use std::time::Duration;

use backlings_base::logging::LogError;

use super::Store;
use super::transaction::Transaction;
use crate::error::{Notice, StateError};
use crate::file_io::disk::Lock;
use crate::file_io::{atomic_write, lock};
use crate::history;
use crate::history::operation::Scope;
use crate::history::order::Unlinked;
use crate::history_views::summary;
use crate::model::Progress;
use crate::progress_file::ProgressFile;
use crate::progress_file::format::{self, Stored};
use crate::progress_file::recover::{self, Loaded, Stamp};

/// How many bytes of history may accumulate before the progress file is brought up to date. This limits
/// how much has to be replayed at startup.
const CHECKPOINT_BYTES: u64 = 256 * 1024;

impl Store {
    /// Calls `work` with the lock and the latest progress, and writes what it has logged.
    ///
    /// # Errors
    /// Fails if `work` does, or if a file can't be written. The progress in memory is then unchanged.
    pub(super) fn transact<T>(
        &mut self,
        work: impl FnOnce(&mut Transaction, &Lock) -> Result<T, StateError>,
    ) -> Result<T, StateError> {
        let lock = self.lock()?;
        let loaded = self.load_to_write()?;

        let mut transaction = self.begin(&loaded, self.scope.clone())?;
        let value = work(&mut transaction, &lock)?;
        let has_news = transaction.has_news();
        if has_news || loaded.is_broken() {
            self.commit(loaded, transaction)?;
            self.operation_has_steps |= has_news && self.scope.is_some();
        } else {
            self.loaded = loaded;
        }
        Ok(value)
    }

    /// Brings the files up to date with `loaded`. The caller must hold the lock.
    pub(super) fn catch_up(&mut self, loaded: Loaded) -> Result<(), StateError> {
        let transaction = self.begin(&loaded, None)?;
        self.commit(loaded, transaction)
    }

    fn begin(&self, loaded: &Loaded, scope: Option<Scope>) -> Result<Transaction, StateError> {
        let path = &self.paths.history;
        let unlinked = Unlinked::before(&*self.disk, path, loaded.seen.history_bytes())
            .map_err(StateError::io("read", path))?;
        Ok(Transaction::begin(loaded, unlinked, scope))
    }

    pub(super) fn lock(&mut self) -> Result<Lock, StateError> {
        self.require_known_format(&self.loaded)?;

        let disk = &*self.disk;
        let dir = &self.paths.dir;
        match disk.create_dir(dir) {
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            made => made.map_err(StateError::io("create", dir))?,
        }

        let lock = lock::acquire(disk, &self.paths.lock, self.lock_timeout)?;
        if !self.is_synced {
            self.sync_earlier_writes()?;
        }
        Ok(lock)
    }

    /// Finishes the work of a writer that crashed before its final sync, which may have left changes
    /// that are visible but not durable.
    fn sync_earlier_writes(&mut self) -> Result<(), StateError> {
        let disk = &*self.disk;
        let dir = &self.paths.dir;
        let history = &self.paths.history;

        if history::length(disk, history).map_err(StateError::io("read", history))? > 0 {
            disk.sync(history)
                .map_err(StateError::io("write", history))?;
        }
        for dir in [dir, atomic_write::parent_dir(dir)] {
            disk.sync_dir(dir).map_err(StateError::io("write", dir))?;
        }
        // We hold the lock, so any temporary files must be abandoned.
        atomic_write::remove_leftovers(disk, dir, Duration::ZERO);

        self.is_synced = true;
        Ok(())
    }

    /// Loads the latest progress for modification. The caller must hold the lock.
    pub(super) fn load_to_write(&mut self) -> Result<Loaded, StateError> {
        if Stamp::read(&*self.disk, &self.paths)? == self.loaded.seen {
            return Ok(self.loaded.clone());
        }

        let loaded = recover::load(&*self.disk, &self.paths)?;
        self.require_known_format(&loaded)?;
        Ok(loaded)
    }

    pub(super) fn require_known_format(&self, loaded: &Loaded) -> Result<(), StateError> {
        match loaded.file {
            ProgressFile::Newer { version, .. } => Err(StateError::Newer {
                path: self.paths.progress.clone(),
                version,
            }),
            _ => Ok(()),
        }
    }

    /// Appends the transaction to the history, rewrites the progress file if it is outdated, and then
    /// updates the state in memory. The caller must hold the lock.
    fn commit(&mut self, loaded: Loaded, transaction: Transaction) -> Result<(), StateError> {
        let history_bytes = self
            .write_history(&loaded, &transaction)
            .inspect_err(|_| self.report_partial_write(&loaded))?;

        let mut file = loaded.file.clone();
        let mut is_file_behind = false;
        if needs_rewrite(&loaded, &transaction, history_bytes) {
            match self.replace_file(&loaded, &transaction, history_bytes) {
                Ok(new_file) => file = new_file,
                // The history has the change, so it counts whatever happens to the file.
                Err(StateError::Io { source, .. }) if transaction.has_news() => {
                    // Replacing the file would also have made a new history's name durable.
                    let dir = &self.paths.dir;
                    self.disk
                        .sync_dir(dir)
                        .map_err(StateError::io("write", dir))?;

                    is_file_behind = true;
                    let text = format!(
                        "your change was saved, but progress.toml could not be updated: {source}"
                    );
                    self.notices.push(Notice(text));
                }
                Err(error) => return Err(error),
            }
        }
        self.is_synced = !is_file_behind;

        if loaded.seen.browsing.is_some() {
            // If the file stays, its changes no longer apply, because their old values are gone.
            atomic_write::discard(&*self.disk, &self.paths.browsing);
        }
        if loaded.replay.is_some() {
            summary::discard_cache(&*self.disk, &self.paths.cache);
        }

        // Without the new metadata, the next call reads the files again.
        let mut stamp = Stamp::default();
        if !is_file_behind {
            stamp = Stamp::read(&*self.disk, &self.paths)
                .log_error("reading the progress files' metadata")
                .unwrap_or_default();
        }
        self.loaded = Loaded::new(file, stamp);
        self.loaded
            .set_recorded(transaction.head, transaction.progress);
        Ok(())
    }

    /// Appends the transaction, makes it durable if that matters, and returns the history's new length.
    fn write_history(
        &mut self,
        loaded: &Loaded,
        transaction: &Transaction,
    ) -> Result<u64, StateError> {
        let history_bytes = self.append(loaded, transaction)?;
        let has_changes = transaction
            .records
            .iter()
            .any(|record| !record.details.id.is_empty());

        // A failed attempt isn't worth waiting for the disk.
        if history_bytes > 0 && (has_changes || needs_rewrite(loaded, transaction, history_bytes)) {
            self.is_synced = false;
            let history = &self.paths.history;
            self.disk
                .sync(history)
                .map_err(StateError::io("write", history))?;
        }
        Ok(history_bytes)
    }

    /// Adds a notice if a failed write has changed the progress anyway, because some records got through.
    fn report_partial_write(&mut self, before: &Loaded) {
        let after = recover::load(&*self.disk, &self.paths).log_error("rereading the progress");
        if after.is_some_and(|after| after.progress != before.progress) {
            self.notices.push(Notice(
                "at least part of that change was saved before the write failed; run `backlings \
                 progress` to see what counts"
                    .into(),
            ));
        }
    }

    /// Appends the transaction's records and returns the history's new length.
    fn append(&mut self, loaded: &Loaded, transaction: &Transaction) -> Result<u64, StateError> {
        if transaction.records.is_empty() {
            return Ok(loaded.seen.history_bytes());
        }

        let path = &self.paths.history;
        if atomic_write::is_dir(&*self.disk, path) {
            let new_path = atomic_write::move_aside(&*self.disk, path)
                .map_err(StateError::io("rename", path))?;
            let text = format!(
                "{} was a directory; renamed to {}",
                path.display(),
                new_path.display()
            );
            self.notices.push(Notice(text));
        }

        // A write that fails may still have added whole records.
        self.is_synced = false;
        history::append(&*self.disk, path, &transaction.records)
            .map_err(StateError::io("write", path))
    }

    /// Replaces the progress file atomically.
    fn replace_file(
        &mut self,
        loaded: &Loaded,
        transaction: &Transaction,
        history_bytes: u64,
    ) -> Result<ProgressFile, StateError> {
        let disk = &*self.disk;
        let paths = &self.paths;

        let tail = history::tail(disk, &paths.history, history_bytes)
            .map_err(StateError::io("read", &paths.history))?;
        let stored = Stored {
            progress: transaction.progress.clone(),
            history_bytes,
            history_head: Some(transaction.head.clone()),
            history_checksum: Some(format::checksum(&tail)),
            ..Stored::default()
        };
        let bytes = format::render(&stored)
            .map_err(|error| StateError::io("write", &paths.progress)(io::Error::other(error)))?
            .into_bytes();

        let temporary = atomic_write::stage(disk, &paths.progress, &bytes)?;
        let notice = self
            .back_up(loaded, &bytes)
            .inspect_err(|_| atomic_write::discard(disk, &temporary))?;
        atomic_write::commit(disk, &temporary, &paths.progress)?;
        log::debug!(
            "wrote {} as of byte {history_bytes} of the history",
            paths.progress.display()
        );

        self.notices.extend(notice.map(Notice));
        Ok(ProgressFile::Good { bytes, stored })
    }

    /// Preserves the progress file before it is replaced: a valid file becomes the backup, and a
    /// corrupted one is renamed. Returns a notice for the user, if there is one.
    fn back_up(&self, loaded: &Loaded, new_bytes: &[u8]) -> Result<Option<String>, StateError> {
        let disk = &*self.disk;
        let paths = &self.paths;

        let backup_bytes = match &loaded.file {
            ProgressFile::Good { bytes, .. } => bytes,
            // Git may have merged the old backup too.
            ProgressFile::Merged { .. } => new_bytes,
            ProgressFile::Damaged { .. } => {
                let new_path = atomic_write::move_aside(disk, &paths.progress)
                    .map_err(StateError::io("rename", &paths.progress))?;
                return Ok(Some(loaded.recovery_message(paths, Some(&new_path))));
            }
            ProgressFile::Absent if loaded.is_broken() => {
                return Ok(Some(loaded.recovery_message(paths, None)));
            }
            ProgressFile::Absent | ProgressFile::Newer { .. } => return Ok(None),
        };

        if atomic_write::is_dir(disk, &paths.backup) {
            atomic_write::move_aside(disk, &paths.backup)
                .map_err(StateError::io("rename", &paths.backup))?;
        }
        // The backup is only a safety net, so a failure here shouldn't stop the new progress from
        // being saved.
        let failure = atomic_write::replace_without_sync(disk, &paths.backup, backup_bytes).err();
        Ok(failure.map(|error| format!("cannot write {}: {error}", paths.backup.display())))
    }
}

fn needs_rewrite(loaded: &Loaded, transaction: &Transaction, history_bytes: u64) -> bool {
    match &loaded.file {
        ProgressFile::Good { stored, .. } => {
            loaded.replay.is_some()
                || stored.is_outdated
                || stored.progress != transaction.progress
                || is_far_behind(stored, history_bytes)
        }
        ProgressFile::Absent => {
            !transaction.head.is_empty() || transaction.progress != Progress::default()
        }
        ProgressFile::Merged { .. } | ProgressFile::Damaged { .. } => true,
        ProgressFile::Newer { .. } => false,
    }
}

/// Returns whether so much history has accumulated that the file should be brought up to date.
pub(super) fn is_far_behind(stored: &Stored, history_bytes: u64) -> bool {
    history_bytes.saturating_sub(stored.history_bytes) > CHECKPOINT_BYTES
}
