//! Subscribes to the events of the learner's projects.
//!
//! Each directory is watched on its own. A recursive watch would include `target` and
//! `node_modules`, whose thousands of directories could exhaust the system's limit on watches.

use std::collections::HashMap;
use std::path::{Path, PathBuf};

use backlings_base::logging::LogError;
use backlings_course::project::PROJECTS;
use backlings_course::{Course, Exercise};
use backlings_judge::project::is_lock_file;
use backlings_judge::{ProjectListing, list_project};
use notify::{RecommendedWatcher, RecursiveMode, Watcher};

/// Rules out what a build in the background writes: lock files, and the temporary directory that cargo
/// renames to `target`.
pub(super) fn may_be_save(path: &Path) -> bool {
    path.is_file() && !is_lock_file(&path.to_string_lossy())
}

/// The watched directories of all projects.
pub(super) struct ProjectDirs {
    /// It also reports the events of the exercises, until it is dropped.
    watcher: RecommendedWatcher,
    /// Each directory's project, as a path in the workspace, and its path within that project.
    dirs: HashMap<PathBuf, (String, PathBuf)>,
    /// Each project as it was last seen.
    listings: HashMap<String, ProjectListing>,
}

impl ProjectDirs {
    pub(super) fn new(watcher: RecommendedWatcher) -> Self {
        Self {
            watcher,
            dirs: HashMap::new(),
            listings: HashMap::new(),
        }
    }

    /// Starts watching the directories that have appeared since the last call. Returns whether the
    /// rules in a `.gitignore` file have changed.
    pub(super) fn refresh(&mut self, root: &Path, course: &Course, current: &Exercise) -> bool {
        self.dirs.retain(|dir, _| dir.is_dir());

        let mut names: Vec<String> = course
            .projects()
            .iter()
            .map(|project| format!("{PROJECTS}/{}", project.name))
            .collect();
        if current.is_ticket() {
            names.push(current.code_dir());
        }

        let mut has_new_rules = false;
        for name in names {
            let project_dir = root.join(&name);
            let Ok(listing) = list_project(&project_dir) else {
                continue;
            };
            // macOS reports canonical paths, regardless of the path being watched.
            let Ok(canonical) = project_dir.canonicalize() else {
                continue;
            };

            for dir in &listing.dirs {
                if let Ok(relative_dir) = dir.strip_prefix(&project_dir) {
                    self.watch(&name, &canonical, relative_dir);
                }
            }

            let old_rules = self
                .listings
                .get(&name)
                .map(|old_listing| &old_listing.rules);
            if old_rules != Some(&listing.rules) {
                has_new_rules = true;
            }
            self.listings.insert(name, listing);
        }
        has_new_rules
    }

    /// Watches the directory `inner` of the project at `root`, unless it is watched already.
    fn watch(&mut self, project: &str, root: &Path, inner: &Path) {
        let dir: PathBuf = root.iter().chain(inner).collect();
        if self.dirs.contains_key(&dir) {
            return;
        }

        // If this fails, the periodic scan still finds the saves.
        let watched = self
            .watcher
            .watch(&dir, RecursiveMode::NonRecursive)
            .log_error(format_args!("watching {}", dir.display()));
        if watched.is_some() {
            self.dirs.insert(dir, (project.into(), inner.into()));
        }
    }

    /// Stops watching, because a watch follows its directory when a ticket is put aside.
    pub(super) fn clear(&mut self) {
        for dir in std::mem::take(&mut self.dirs).keys() {
            let _ = self.watcher.unwatch(dir);
        }
    }

    /// Returns the project that `path` belongs to, unless it is ignored. If `path` is a watched
    /// directory, it may have been replaced, so the next refresh watches it again.
    pub(super) fn touched(&mut self, path: &Path) -> Option<String> {
        if let Some((project, _)) = self.dirs.remove(path) {
            return Some(project);
        }

        let (project, dir) = self.dirs.get(path.parent()?)?;
        // Ignore rules match relative paths with forward slashes, and a directory's ends with one.
        let relative_path = dir.join(path.file_name()?);
        let mut name = relative_path
            .to_str()?
            .replace(std::path::MAIN_SEPARATOR, "/");
        if path.is_dir() && !path.is_symlink() {
            name.push('/');
        }

        let listing = self.listings.get(project)?;
        if !listing.leaves_out(&name) {
            return Some(project.clone());
        }

        // An ignored file still counts if a link in the project leads to it.
        for link in listing.attributes.links.keys() {
            let target = listing.root.join(link).canonicalize();
            if target.is_ok_and(|target| target == path) {
                return Some(project.clone());
            }
        }
        None
    }
}
