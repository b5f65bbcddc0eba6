//! The paths of the files in the state directory.

use std::io;
use std::path::{Path, PathBuf};

use super::atomic_write;
use super::disk::Disk;

/// The paths in one state directory.
#[derive(Clone, Debug)]
pub struct Paths {
    pub dir: PathBuf,
    pub progress: PathBuf,
    pub backup: PathBuf,
    pub history: PathBuf,
    pub lock: PathBuf,
    /// The directory for everything that can be computed again.
    pub cache: PathBuf,
    /// The directory that Git ignores.
    pub local: PathBuf,
    pub browsing: PathBuf,
}

impl Paths {
    pub fn of(dir: &Path) -> Self {
        let local = dir.join("local");
        Self {
            dir: dir.to_path_buf(),
            progress: dir.join("progress.toml"),
            backup: dir.join("progress.toml.bak"),
            history: dir.join("history.jsonl"),
            lock: dir.join("lock"),
            cache: dir.join("cache"),
            browsing: local.join("browsing.json"),
            local,
        }
    }

    /// Creates the directory for the state that stays on this computer, and has Git ignore it.
    pub fn create_local_dir(&self, disk: &dyn Disk) -> io::Result<()> {
        let ignore = self.local.join(".gitignore");
        if atomic_write::find(disk, &ignore)?.is_some() {
            return Ok(());
        }

        if !atomic_write::is_dir(disk, &self.local) {
            disk.create_dir(&self.local)?;
        }
        atomic_write::replace_without_sync(disk, &ignore, b"*\n")
    }
}
