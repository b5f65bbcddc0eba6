//! Subscribes to the events of the learner's projects.
//!
//! Each directory is watched on its own. A recursive watch would include `target` and
//! `node_modules`, whose thousands of directories could exhaust the system's limit on watches.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use backlings_course::Course;
use backlings_course::project::PROJECTS;
use backlings_judge::list_project;
use notify::{RecommendedWatcher, RecursiveMode, Watcher};

/// The watched directories, each with the name of its project.
#[derive(Default)]
pub(super) struct ProjectDirs(BTreeMap<PathBuf, String>);

impl ProjectDirs {
    /// Starts watching the directories that have appeared since the last call.
    pub(super) fn refresh(
        &mut self,
        watcher: &mut RecommendedWatcher,
        root: &Path,
        course: &Course,
    ) {
        self.0.retain(|dir, _| dir.is_dir());
        for project in course.projects() {
            // macOS reports canonical paths, regardless of the path being watched.
            let dir = root.join(PROJECTS).join(&project.name).canonicalize();
            let listing = dir.ok().and_then(|dir| list_project(&dir).ok());
            for dir in listing.unwrap_or_default().dirs {
                // If this fails, the periodic scan still finds the saves.
                if !self.0.contains_key(&dir)
                    && watcher.watch(&dir, RecursiveMode::NonRecursive).is_ok()
                {
                    self.0.insert(dir, project.name.clone());
                }
            }
        }
    }

    /// Returns the project that `path` is in. If `path` is a watched directory, it may have been
    /// replaced, so the next refresh watches it again.
    pub(super) fn touched(&mut self, path: &Path) -> Option<String> {
        let own = self.0.remove(path);
        own.or_else(|| self.0.get(path.parent()?).cloned())
    }
}
