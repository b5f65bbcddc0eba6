//! Collects the files in an exercise's directory, which `mod` and `include_str!` may refer to.
//!
//! Symlinks are followed, except in cycles. Hidden directories, those named `target` and Python's
//! virtual environments are skipped. So are names that aren't valid UTF-8, because source code can't
//! refer to them.

use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_course::File;

use super::unreadable::Unreadable;

/// How many files and directories a learner may add to an exercise. All of them are read on every
/// save.
const MAX_ENTRIES: usize = 256;
/// The maximum directory nesting depth.
const MAX_DEPTH: usize = 8;
/// The maximum total size, in bytes.
pub(super) const MAX_BYTES: u64 = 16 << 20;

/// Returns the source files in `dir`, sorted by name, except those that `skip` matches.
///
/// # Errors
/// Fails if a file cannot be read or a limit is exceeded, because an error is more useful than a
/// verdict based on incomplete sources.
pub fn sources(dir: &Path, skip: &dyn Fn(&str) -> bool) -> Result<Vec<File>, Unreadable> {
    Walk::new(true, Vec::new()).files(dir, skip)
}

/// Returns the readable files in `dir`, sorted by name, for a snapshot. Files that would exceed
/// the size limit are left out without being read, and so is whatever `skip` matches.
pub fn all_files(dir: &Path, skip: &dyn Fn(&str) -> bool) -> Vec<File> {
    let found = Walk::new(false, Vec::new()).files(dir, skip);
    found.unwrap_or_default()
}

struct Walk {
    /// Whether to enforce the limits and treat unreadable files as errors.
    strict: bool,
    /// The canonical paths of the directories being visited, for detecting cycles.
    ancestors: Vec<PathBuf>,
    entries: usize,
    size: u64,
    files: Vec<File>,
}

impl Walk {
    fn new(strict: bool, ancestors: Vec<PathBuf>) -> Self {
        Self {
            strict,
            ancestors,
            entries: 0,
            size: 0,
            files: Vec::new(),
        }
    }

    fn files(mut self, dir: &Path, skip: &dyn Fn(&str) -> bool) -> Result<Vec<File>, Unreadable> {
        self.visit_dir(dir, "", skip)?;
        self.files.sort_by(|one, two| one.name.cmp(&two.name));
        Ok(self.files)
    }

    /// Visits a directory's entries, unless a symbolic link has led back to one of its ancestors.
    fn visit_dir(
        &mut self,
        dir: &Path,
        prefix: &str,
        skip: &dyn Fn(&str) -> bool,
    ) -> Result<(), Unreadable> {
        let Some(canonical) = self.if_present(dir, fs::canonicalize(dir))? else {
            return Ok(());
        };
        if self.ancestors.contains(&canonical) {
            return Ok(());
        }

        self.ancestors.push(canonical);
        let entries = self.if_present(dir, fs::read_dir(dir))?;
        for entry in entries.into_iter().flatten() {
            let Some(entry) = self.if_present(dir, entry)? else {
                continue;
            };
            if let Ok(name) = entry.file_name().into_string()
                && !skip(&format!("{prefix}{name}"))
            {
                self.visit_entry(&entry.path(), prefix, &name, skip)?;
            }
        }
        self.ancestors.pop();
        Ok(())
    }

    /// Reads a file or visits a directory. `prefix` is its parent's relative path.
    fn visit_entry(
        &mut self,
        path: &Path,
        prefix: &str,
        name: &str,
        skip: &dyn Fn(&str) -> bool,
    ) -> Result<(), Unreadable> {
        let Some(metadata) = self.if_present(path, fs::metadata(path))? else {
            return Ok(());
        };
        let is_hidden = name.starts_with('.');
        let relative_path = format!("{prefix}{name}");

        if metadata.is_dir() {
            let belongs_to_tool = is_hidden || name == "target" || path.join("pyvenv.cfg").exists();
            if belongs_to_tool {
                return Ok(());
            }
            self.count(path, 0)?;
            if !self.strict && path.is_symlink() {
                return self.visit_linked_dir(path, &relative_path);
            }
            return self.visit_dir(path, &format!("{relative_path}/"), skip);
        }

        let is_skipped = if self.strict {
            is_hidden || is_editor_temp_file(name)
        } else {
            !self.has_room_for(metadata.len())
        };
        // Skip pipes and devices, because reading them might block forever.
        if metadata.is_file() && !is_skipped {
            self.count(path, metadata.len())?;
            if let Some(bytes) = self.if_present(path, fs::read(path))? {
                self.files.push(File {
                    name: relative_path,
                    bytes,
                });
            }
        }
        Ok(())
    }

    /// A symlink could point to an entire disk, so this follows it only within the limits that
    /// apply to judging.
    fn visit_linked_dir(&mut self, path: &Path, link_name: &str) -> Result<(), Unreadable> {
        let linked = Self::new(true, self.ancestors.clone()).files(path, &|_| false);
        for file in linked.unwrap_or_default() {
            let size = file.bytes.len() as u64;
            if self.has_room_for(size) {
                self.count(path, size)?;
                let name = format!("{link_name}/{}", file.name);
                self.files.push(File { name, ..file });
            }
        }
        Ok(())
    }

    fn has_room_for(&self, size: u64) -> bool {
        self.size.saturating_add(size) <= MAX_BYTES
    }

    /// Counts an entry of `size` bytes. Fails if that exceeds a limit in a strict walk.
    fn count(&mut self, path: &Path, size: u64) -> Result<(), Unreadable> {
        self.entries += 1;
        self.size += size;

        let limit = if self.entries > MAX_ENTRIES {
            format!("{MAX_ENTRIES} files and directories")
        } else if self.ancestors.len() > MAX_DEPTH {
            format!("{MAX_DEPTH} levels of nesting")
        } else if self.size > MAX_BYTES {
            format!("{} MiB in total", MAX_BYTES >> 20)
        } else {
            return Ok(());
        };

        if self.strict {
            return Err(Unreadable::TooLarge {
                path: path.into(),
                limit,
            });
        }
        Ok(())
    }

    /// Returns `None` for a deleted file or a broken symlink. If the file is needed, the compiler
    /// reports it.
    fn if_present<T>(&self, path: &Path, read: io::Result<T>) -> Result<Option<T>, Unreadable> {
        match read {
            Ok(read) => Ok(Some(read)),
            Err(error) if !self.strict || is_missing(&error) => Ok(None),
            Err(source) => Err(Unreadable::Io {
                path: path.into(),
                source,
            }),
        }
    }
}

fn is_missing(error: &io::Error) -> bool {
    #[cfg(unix)]
    if error.raw_os_error() == Some(libc::ELOOP) {
        return true;
    }
    error.kind() == io::ErrorKind::NotFound
}

/// Returns whether `name` is a temporary file that an editor creates while saving. Including it
/// would make one save look like two changes.
pub(super) fn is_editor_temp_file(name: &str) -> bool {
    // Vim creates `4913` to test whether a directory is writable.
    name == "4913"
        || name.ends_with('~')
        || (name.starts_with('#') && name.ends_with('#'))
        || name.contains("___jb_")
}
