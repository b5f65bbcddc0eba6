//! Small additions to `std::fs`. Nothing here is crash-safe, unlike `progress::write_atomically`.

use std::path::{Path, PathBuf};
use std::{fs, io};

use anyhow::Context as _;

/// Creates the directories above `path`.
pub fn create_parent(path: &Path) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)
}

/// Writes a file, creating the directories above it.
pub fn write(path: &Path, contents: impl AsRef<[u8]>) -> io::Result<()> {
    create_parent(path)?;
    fs::write(path, contents)
}

/// Like [`write`], with an error that names the file.
pub fn save(path: &Path, contents: impl AsRef<[u8]>) -> anyhow::Result<()> {
    write(path, contents).with_context(|| format!("cannot write {}", path.display()))
}

/// Returns the paths in a directory. An unreadable directory has none.
pub fn entries(dir: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(dir).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).collect()
}
