//! Keeps a verdict from depending on whether the path of the learner's workspace has a space.
//!
//! An unquoted `$(mktemp)` result only breaks in such a path. So a script's `TMPDIR` either always
//! has a space, if its statement asks for quoting, or has none.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::{fs, process};

use crate::Shell;
use crate::shell::write;

/// The name of the root directory of a [`Shell::with_spaces`].
pub(crate) const NAME_WITH_SPACE: &str = "shell tests";

/// A directory in `/tmp` that is deleted on drop.
pub(crate) struct PlainTempDir(PathBuf);

impl PlainTempDir {
    /// Returns `None` if `/tmp` isn't writable, as in a sandbox.
    fn create() -> Option<Self> {
        let mut number = 0;
        loop {
            let path = PathBuf::from(format!("/tmp/shellbed-{}-{number}", process::id()));
            match fs::create_dir(&path) {
                Ok(()) => return Some(Self(path)),
                Err(error) if error.kind() == ErrorKind::AlreadyExists => number += 1,
                Err(_) => return None,
            }
        }
    }
}

impl Drop for PlainTempDir {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.0).ok();
    }
}

impl Shell {
    /// Moves the script's `TMPDIR` to `/tmp` if its usual path has a space.
    pub(crate) fn avoid_spaces_in_tmpdir(&mut self) {
        if !has_space(&self.root) {
            return;
        }
        let Some(dir) = PlainTempDir::create() else {
            return;
        };

        // The guards accept the files in each directory that is listed here.
        let listed = format!("{}\0", dir.0.display());
        write(&self.root.join("temporary"), listed);
        self.plain_tmpdir = Some(dir);
    }

    pub(crate) fn tmpdir(&self) -> PathBuf {
        match &self.plain_tmpdir {
            Some(dir) => dir.0.clone(),
            None => self.root.join("files/tmp"),
        }
    }

    /// Returns whether an error message shows one of the test's paths, cut off at its first space.
    pub(crate) fn shows_split_path(&self, errors: &str) -> bool {
        let root = self.root.to_string_lossy();
        let Some((first_word, _)) = root.split_once(' ') else {
            return false;
        };
        errors.contains(&format!("{first_word}:")) || errors.contains(&format!("{first_word}'"))
    }
}

fn has_space(path: &Path) -> bool {
    path.to_string_lossy().contains(' ')
}
