//! Finds a course whose directory was moved or renamed.

use std::fs;
use std::path::{Path, PathBuf};

use backlings_base::fs_util::entries;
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
        let mut candidates = Vec::new();
        for parent in [old_dir.parent(), self.root.parent()].into_iter().flatten() {
            candidates.extend(entries(parent));
        }
        // If both have moved, the end of the old path is below one of the workspace's ancestors.
        for ancestor in self.root.ancestors() {
            for old_prefix in old_dir.ancestors() {
                if let Ok(suffix) = old_dir.strip_prefix(old_prefix) {
                    candidates.push(ancestor.join(suffix));
                }
            }
        }

        let mut matches = candidates
            .into_iter()
            .filter(|dir| owner(dir) == owner(&self.root))
            .filter(|dir| Bundle::folder(dir).is_ok_and(|course| self.was_last_installed(&course)))
            .filter_map(|dir| fs::canonicalize(dir).ok());
        let first_match = matches.next()?;
        let is_unique = matches.all(|dir| dir == first_match);
        is_unique.then_some(first_match)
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
