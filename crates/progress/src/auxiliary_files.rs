//! Small state files, such as the record of a mock interview. They are written atomically under the
//! store's lock, and have a backup from which they are restored if they become corrupted.

use std::collections::BTreeSet;
use std::io;
use std::marker::PhantomData;
use std::path::{Path, PathBuf};

use backlings_base::encoding::decode_lossy;
use backlings_base::logging::LogError;
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::error::{Notice, StateError};
use crate::file_io::disk::{Lock, RealDisk};
use crate::file_io::paths::Paths;
use crate::file_io::{atomic_write, conflict_copies, git_merge, lock};

/// A larger file is treated as corrupted.
const MAX_BYTES: u64 = 1024 * 1024;

/// These lines enclose a TOML file, which could otherwise be truncated and still be valid. Files
/// from earlier releases have neither.
const FIRST_LINE: &str = "# Maintained by backlings.";
const LAST_LINE: &str = "# end of file";

/// The contents of a [`StateFile`].
pub trait StateData: Serialize + DeserializeOwned {
    /// Whether the file is JSON rather than TOML.
    const IS_JSON: bool = true;

    /// Adds what only a conflict copy has. Merging the same copy again must change nothing.
    fn merge(&mut self, copy: Self);
}

impl StateData for BTreeSet<String> {
    fn merge(&mut self, copy: Self) {
        self.extend(copy);
    }
}

/// A state directory. Its lock protects every state file in it.
pub struct StateDir(pub PathBuf);

impl StateDir {
    /// Takes the lock, which the store also takes for each of its writes.
    pub fn lock(&self) -> Result<Lock, StateError> {
        lock::acquire(&RealDisk, &Paths::of(&self.0).lock, lock::DEFAULT_TIMEOUT)
    }
}

/// A file that holds one `T`.
pub struct StateFile<T> {
    path: PathBuf,
    data: PhantomData<T>,
}

impl<T: StateData> StateFile<T> {
    pub fn at(path: impl Into<PathBuf>) -> Self {
        Self {
            path: path.into(),
            data: PhantomData,
        }
    }

    /// Returns the contents, or `None` if the file doesn't exist.
    ///
    /// # Errors
    /// Fails if the file is unreadable or corrupted.
    pub fn read(&self) -> Result<Option<T>, StateError> {
        self.load(&self.path)
            .map_err(StateError::io("read", &self.path))
    }

    /// Replaces the contents. To avoid losing a concurrent change, read them under the same lock.
    ///
    /// # Errors
    /// Fails if the file can't be written. The previous contents are left intact.
    pub fn write(&self, _lock: &Lock, data: &T) -> Result<(), StateError> {
        let dir = atomic_write::parent_dir(&self.path);
        backlings_base::fs_util::create_dir_all(dir).map_err(StateError::io("create", dir))?;
        let text = self
            .render(data)
            .map_err(StateError::io("write", &self.path))?;
        atomic_write::write_atomically(&self.path, text.as_bytes())?;

        // The backup is only a safety net, and the data has been saved.
        let backup = self.backup();
        atomic_write::replace_without_sync(&RealDisk, &backup, text.as_bytes())
            .log_error(format_args!("writing {}", backup.display()));
        Ok(())
    }

    /// If the file is corrupted, renames it and restores the backup. Returns a notice unless the
    /// file is valid or missing.
    pub fn recover(&self, state: &StateDir) -> Option<Notice> {
        let Err(error) = self.load(&self.path) else {
            let failure = self.remove_markers(state).err();
            return failure.map(|error| Notice(error.to_string()));
        };

        let path = self.path.display();
        if error.kind() != io::ErrorKind::InvalidData {
            let error = StateError::io("read", &self.path)(error);
            return Some(Notice(error.to_string()));
        }

        if self.has_conflict() {
            let error = StateError::io("merge", &self.path)(git_merge::unknown_form());
            return Some(Notice(error.to_string()));
        }

        let outcome = match self.restore_backup(state) {
            Ok(Some(outcome)) => outcome,
            Ok(None) => return None,
            Err(error) => format!("it is ignored until it can be repaired: {error}"),
        };
        log::info!("{path} was corrupted; {outcome}");
        Some(Notice(format!("{path} was corrupted ({error}); {outcome}")))
    }

    /// A single marker is only damage, because a conflict has a beginning and an end.
    fn has_conflict(&self) -> bool {
        let bytes = atomic_write::read(&RealDisk, &self.path, MAX_BYTES).unwrap_or_default();
        let lines = bytes.split(|byte| *byte == b'\n');
        lines.filter(|line| git_merge::is_marker(line)).count() > 1
    }

    /// Rewrites the file if Git has left conflict markers in it.
    fn remove_markers(&self, state: &StateDir) -> Result<(), StateError> {
        if !self.has_conflict() {
            return Ok(());
        }

        log::info!("resolving a Git conflict in {}", self.path.display());
        let lock = state.lock()?;
        match self.read()? {
            Some(merged) => self.write(&lock, &merged),
            None => Ok(()),
        }
    }

    /// Describes what was done, or returns `None` if another process got there first.
    fn restore_backup(&self, state: &StateDir) -> Result<Option<String>, StateError> {
        let lock = state.lock()?;
        if self.read().is_ok() {
            return Ok(None);
        }

        let aside = atomic_write::move_aside(&RealDisk, &self.path)
            .map_err(StateError::io("rename", &self.path))?;
        let aside = aside.file_name().unwrap_or_default().display();

        let Ok(Some(backup)) = self.load(&self.backup()) else {
            return Ok(Some(format!(
                "renamed to {aside}; it has no backup, so fix it and rename it back if you need it"
            )));
        };
        self.write(&lock, &backup)?;
        Ok(Some(format!(
            "renamed to {aside}; restored from its backup"
        )))
    }

    /// Merges a conflict copy into the file, which may be missing. Returns a notice about the
    /// outcome, unless another process got there first.
    pub fn merge_copy(&self, state: &StateDir, copy: &Path) -> Option<Notice> {
        self.try_merge_copy(state, copy)
            .unwrap_or_else(|error| Some(conflict_copies::not_merged(copy, &error)))
    }

    fn try_merge_copy(&self, state: &StateDir, copy: &Path) -> Result<Option<Notice>, StateError> {
        let lock = state.lock()?;
        let Some(theirs) = Self::at(copy).read()? else {
            return Ok(None);
        };

        let merged = match self.read()? {
            Some(mut ours) => {
                ours.merge(theirs);
                ours
            }
            None => theirs,
        };
        self.write(&lock, &merged)?;
        conflict_copies::retire(&RealDisk, copy, &self.path).map(Some)
    }

    /// Recovers the file and its conflict copies from corruption, then merges the copies.
    pub fn repair(&self, state: &StateDir) -> Vec<Notice> {
        let mut notices = Vec::new();
        notices.extend(self.recover(state));

        for copy in conflict_copies::of_file(&RealDisk, &self.path) {
            let corrupted = Self::at(&copy).recover(state);
            notices.extend(corrupted.or_else(|| self.merge_copy(state, &copy)));
        }
        notices
    }

    fn backup(&self) -> PathBuf {
        self.path.with_added_extension("bak")
    }

    /// Fails with `InvalidData` if the file is corrupted.
    fn load(&self, path: &Path) -> io::Result<Option<T>> {
        let parsed = match atomic_write::read(&RealDisk, path, MAX_BYTES) {
            Ok(bytes) => self.parse(&bytes),
            Err(error) => match error.kind() {
                io::ErrorKind::NotFound => return Ok(None),
                io::ErrorKind::FileTooLarge => Err("it is too large".into()),
                io::ErrorKind::IsADirectory => Err("it is a directory".into()),
                _ => return Err(error),
            },
        };
        let corrupted = |why| io::Error::new(io::ErrorKind::InvalidData, why);
        parsed.map(Some).map_err(corrupted)
    }

    fn parse(&self, bytes: &[u8]) -> Result<T, String> {
        let text = decode_lossy(bytes);
        let text = text.trim();
        if text.is_empty() {
            return Err("it is empty".into());
        }

        Self::parse_one(text).or_else(|why| Self::parse_merged(text).ok_or(why))
    }

    /// Reads a file in which Git has kept the lines of both sides of a merge.
    fn parse_merged(text: &str) -> Option<T> {
        let sides: Vec<String> = if T::IS_JSON {
            git_merge::union(text)
                .into_iter()
                .map(String::from)
                .collect()
        } else {
            git_merge::toml_sides(text)?.into()
        };

        let (ours, others) = sides.split_first()?;
        let mut merged = Self::parse_one(ours.trim()).ok()?;
        for theirs in others {
            merged.merge(Self::parse_one(theirs.trim()).ok()?);
        }
        Some(merged)
    }

    fn parse_one(text: &str) -> Result<T, String> {
        if T::IS_JSON {
            return serde_json::from_str(text).map_err(|error| error.to_string());
        }
        let is_enclosed = text.starts_with(FIRST_LINE) || FIRST_LINE.starts_with(text);
        if is_enclosed && !text.lines().any(|line| line.trim() == LAST_LINE) {
            return Err("it is truncated".into());
        }
        toml::from_str(text).map_err(|error| error.message().trim().to_string())
    }

    fn render(&self, data: &T) -> io::Result<String> {
        if T::IS_JSON {
            return Ok(serde_json::to_string(data)?);
        }
        let body = toml::to_string(data).map_err(io::Error::other)?;
        Ok(format!("{FIRST_LINE}\n{body}\n{LAST_LINE}\n"))
    }
}

/// Names the conflict copies of a directory, other than those for which `is_original` is true.
pub fn dir_copy_notices(dir: &Path, is_original: impl Fn(&Path) -> bool) -> Vec<Notice> {
    let copies = conflict_copies::of_dir(&RealDisk, dir);
    let copies = copies.iter().filter(|copy| !is_original(copy));
    copies
        .map(|copy| conflict_copies::dir_notice(copy, dir))
        .collect()
}
