//! Removes the temporary files of a command that was killed while it wrote to the workspace.
//!
//! A writer locks a marker file, and deletes it afterward. Only a marker that nobody has locked makes
//! the next command search the workspace.

use std::fs;
use std::path::PathBuf;

use backlings_base::fs_util::{TEMPORARY_SUFFIX, create_parent, list_files};
use backlings_base::logging::LogError;

use crate::Workspace;

/// Shows that this process is writing temporary files, until it is dropped.
pub(crate) struct Writing {
    marker: PathBuf,
    _lock: fs::File,
}

impl Writing {
    /// A failure is only logged, because temporary files do no harm.
    pub(crate) fn begin(workspace: &Workspace) -> Option<Self> {
        let marker = marker(workspace);
        let file = create_parent(&marker).and_then(|()| fs::File::create(&marker));
        let locked = file.and_then(|file| file.lock_shared().map(|()| file));

        let lock = locked.log_error("marking the start of a write")?;
        Some(Self {
            marker,
            _lock: lock,
        })
    }
}

impl Drop for Writing {
    fn drop(&mut self) {
        // Another writer may have removed it.
        let _ = fs::remove_file(&self.marker);
    }
}

fn marker(workspace: &Workspace) -> PathBuf {
    workspace.state().join("cache/writing")
}

/// Removes the temporary files if a writer was killed. Otherwise, this costs one system call.
pub(crate) fn remove_leftovers(workspace: &Workspace) {
    let marker = marker(workspace);
    let Ok(file) = fs::File::open(&marker) else {
        return;
    };
    if file.try_lock().is_err() {
        return;
    }

    // The progress store has temporary files of its own, which it may be writing now.
    let is_skipped = |name: &str| name.starts_with('.') || name == "target";
    for dir in [workspace.root().to_path_buf(), workspace.base_root()] {
        let names = list_files(&dir, is_skipped).log_error("looking for temporary files");
        for name in names.unwrap_or_default() {
            if name.ends_with(TEMPORARY_SUFFIX) {
                fs::remove_file(dir.join(name)).log_error("removing a temporary file");
            }
        }
    }
    fs::remove_file(marker).log_error("removing the marker of a write");
}

#[cfg(test)]
mod tests {
    use backlings_base::fs_util::write;

    use super::*;

    #[test]
    fn temporary_files_are_removed_once_their_writer_is_dead() {
        let dir = tempfile::tempdir().unwrap();
        let workspace = Workspace::at(dir.path());
        let temporary = dir.path().join("solutions/a/.1-0.backlings-tmp");
        let answer = dir.path().join("solutions/a/a.rs");
        write(&temporary, "half").unwrap();
        write(&answer, "whole").unwrap();

        let writing = Writing::begin(&workspace);
        remove_leftovers(&workspace);
        assert!(temporary.exists());

        // A killed writer leaves the marker, but not its lock.
        drop(writing);
        write(&marker(&workspace), "").unwrap();
        remove_leftovers(&workspace);
        assert!(!temporary.exists() && !marker(&workspace).exists());
        assert!(answer.exists());
    }
}
