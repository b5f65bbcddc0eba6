//! Finds a course whose directory was moved or renamed.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_course::{Bundle, Course};

use super::renames::exercise_name;
use crate::Workspace;

impl Workspace {
    /// Searches for the installed course next to its old location, next to the workspace, and where
    /// it would be if it had moved along with the workspace. Returns `None` unless exactly one
    /// directory matches.
    ///
    /// Directories owned by other users are skipped, because a course contains code that backlings
    /// runs.
    pub fn find_course(&self, old_dir: &Path) -> Option<PathBuf> {
        let parents = [old_dir.parent(), self.root.parent()].into_iter().flatten();
        let mut candidates: Vec<PathBuf> = parents
            .flat_map(fs::read_dir)
            .flatten()
            .flatten()
            .map(|entry| entry.path())
            .collect();
        for above in self.root.ancestors() {
            let tails = old_dir
                .ancestors()
                .flat_map(|prefix| old_dir.strip_prefix(prefix));
            candidates.extend(tails.map(|tail| above.join(tail)));
        }

        let mut found = candidates
            .into_iter()
            .filter(|dir| owner(dir) == owner(&self.root))
            .filter(|dir| Bundle::folder(dir).is_ok_and(|course| self.was_last_installed(&course)))
            .flat_map(fs::canonicalize);
        let first = found.next()?;
        found.all(|other| other == first).then_some(first)
    }

    /// Returns whether `course` contains any of the exercises installed in this workspace.
    pub fn belongs_to(&self, course: &Course) -> bool {
        let installed = self.installed_exercises();
        installed
            .iter()
            .any(|dir| course.exercise(exercise_name(dir)).is_some())
    }
}

#[cfg(unix)]
fn owner(path: &Path) -> Option<u32> {
    use std::os::unix::fs::MetadataExt as _;
    Some(fs::metadata(path).ok()?.uid())
}

#[cfg(not(unix))]
fn owner(_: &Path) -> Option<u32> {
    None
}
