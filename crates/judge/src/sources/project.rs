//! Finds the files of a learner's project.
//!
//! Unlike in an exercise's directory, hidden files count, because a project has files such as
//! `.gitignore`. Build output, installed packages and databases don't, and are never visited.

use std::path::{Path, PathBuf};
use std::{fs, io};

use backlings_course::File;

use super::walk::is_editor_temp_file;
use crate::Unreadable;

/// The directories that hold installed packages. A build uses them where they are.
pub(crate) const PACKAGE_DIRS: [&str; 3] = [".venv", "venv", "node_modules"];
/// The other directories that tools write to.
const TOOL_DIRS: [&str; 8] = [
    ".git",
    ".idea",
    ".jj",
    ".mypy_cache",
    ".pytest_cache",
    ".ruff_cache",
    "__pycache__",
    "target",
];
/// The endings of the files that a running service, an editor or the system writes.
const GENERATED: [&str; 10] = [
    ".db",
    ".sqlite",
    ".sqlite3",
    "-journal",
    "-shm",
    "-wal",
    ".log",
    ".swp",
    ".swx",
    ".DS_Store",
];

/// A larger file isn't source code. It is usually an executable or a data set.
const MAX_FILE_BYTES: u64 = 4 << 20;
const MAX_TOTAL_BYTES: u64 = 32 << 20;
const MAX_ENTRIES: usize = 2_000;

/// The directories and files that make up a project.
#[derive(Debug, Default)]
pub struct Listing {
    /// Every directory, starting with the project's own.
    pub dirs: Vec<PathBuf>,
    /// Each file's relative path, with `/` separators, and its metadata.
    pub files: Vec<(String, fs::Metadata)>,
    bytes: u64,
}

/// Lists a project without reading its files. Symbolic links to directories aren't followed.
///
/// # Errors
/// Fails if a directory is unreadable or the project exceeds a limit.
pub fn list(dir: &Path) -> Result<Listing, Unreadable> {
    let mut listing = Listing::default();
    listing.visit(dir, "")?;
    listing.files.sort_by(|one, two| one.0.cmp(&two.0));
    Ok(listing)
}

/// Reads a project's files, sorted by name.
pub fn read(dir: &Path) -> Result<Vec<File>, Unreadable> {
    let mut files = Vec::new();
    for (name, _) in list(dir)?.files {
        let path = dir.join(&name);
        if let Some(bytes) = if_present(&path, fs::read(&path))? {
            files.push(File { name, bytes });
        }
    }
    Ok(files)
}

/// Returns whether a file with this name belongs to a project.
pub fn is_source(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    !is_editor_temp_file(&name) && !GENERATED.iter().any(|ending| name.ends_with(ending))
}

impl Listing {
    fn visit(&mut self, dir: &Path, prefix: &str) -> Result<(), Unreadable> {
        let Some(entries) = if_present(dir, fs::read_dir(dir))? else {
            return Ok(());
        };
        self.dirs.push(dir.into());
        for entry in entries.flatten() {
            let (path, Ok(name)) = (entry.path(), entry.file_name().into_string()) else {
                continue;
            };
            if TOOL_DIRS.contains(&&*name) || PACKAGE_DIRS.contains(&&*name) {
                continue;
            }
            if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
                self.check_limits(&path)?;
                self.visit(&path, &format!("{prefix}{name}/"))?;
            } else if let Ok(found) = fs::metadata(&path)
                && found.is_file()
                && found.len() <= MAX_FILE_BYTES
                && is_source(&path)
            {
                self.bytes += found.len();
                self.files.push((format!("{prefix}{name}"), found));
                self.check_limits(&path)?;
            }
        }
        Ok(())
    }

    fn check_limits(&self, path: &Path) -> Result<(), Unreadable> {
        let limit = if self.dirs.len() + self.files.len() > MAX_ENTRIES {
            format!("{MAX_ENTRIES} files and directories")
        } else if self.bytes > MAX_TOTAL_BYTES {
            format!("{} MiB in total", MAX_TOTAL_BYTES >> 20)
        } else {
            return Ok(());
        };
        let path = path.into();
        Err(Unreadable::ProjectTooLarge { path, limit })
    }
}

/// Returns `None` if the file was deleted in the meantime.
fn if_present<T>(path: &Path, read: io::Result<T>) -> Result<Option<T>, Unreadable> {
    match read {
        Ok(read) => Ok(Some(read)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(source) => Err(Unreadable::Io {
            path: path.into(),
            source,
        }),
    }
}
