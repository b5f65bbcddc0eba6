//! Lists the snapshots and the stages' starts, and says what each one is a copy of.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use backlings_base::fs_util::entries;
use backlings_course::project::PROJECTS;
use backlings_course::{Course, Exercise, Language};

use crate::files::SNAPSHOTS;

pub(super) const ATTEMPTS: &str = "attempts/";
pub(super) const STARTS: &str = "starts/";
const REPLACED_STARTS: &str = "starts/.replaced/";

/// The copies in the state directory, or their manifests in the packed one.
#[derive(Default)]
pub(super) struct Copies {
    /// Relative paths, such as `starts/chat_echo`.
    pub(super) paths: BTreeSet<String>,
    /// The directories that were listed. A new copy changes one of them.
    pub(super) listed: Vec<PathBuf>,
}

impl Copies {
    pub(super) fn list(root: &Path) -> Self {
        let mut copies = Self::default();
        for group in copies.names_in(root, ATTEMPTS) {
            let group_dir = format!("{ATTEMPTS}{group}/");
            if group == SNAPSHOTS {
                copies.add_each_in(root, &group_dir);
                continue;
            }
            for name in copies.names_in(root, &group_dir) {
                copies.add_each_in(root, &format!("{group_dir}{name}/"));
            }
        }

        copies.add_each_in(root, STARTS);
        for stage in copies.names_in(root, REPLACED_STARTS) {
            copies.add_each_in(root, &format!("{REPLACED_STARTS}{stage}/"));
        }
        copies
    }

    fn add_each_in(&mut self, root: &Path, dir: &str) {
        for name in self.names_in(root, dir) {
            // Such a directory has a file that was too large or unreadable for a snapshot.
            if !name.starts_with("moved-") {
                self.paths.insert(format!("{dir}{name}"));
            }
        }
    }

    /// Leaves out the hidden entries, which are still being written.
    fn names_in(&mut self, root: &Path, dir: &str) -> Vec<String> {
        let dir = root.join(dir);
        let paths = entries(&dir);
        self.listed.push(dir);

        let names = paths.iter().filter_map(|path| path.file_name()?.to_str());
        let names = names.filter(|name| !name.starts_with('.'));
        names.map(String::from).collect()
    }
}

/// Returns whether a copy is a stage's current start. No other copy ever changes.
pub(super) fn is_start(path: &str) -> bool {
    path.starts_with(STARTS) && !path.starts_with(REPLACED_STARTS)
}

/// What was copied.
pub(super) struct Original {
    /// Its directory in the workspace, with a trailing slash unless it is the root.
    pub(super) dir: String,
    pub(super) exercise: Option<Exercise>,
}

impl Original {
    /// Returns `None` if the course no longer has the exercise.
    pub(super) fn of(course: &Course, path: &str) -> Option<Self> {
        let exercise = match Vec::from_iter(path.split('/'))[..] {
            ["attempts", SNAPSHOTS, _] => {
                return Some(Self {
                    dir: String::new(),
                    exercise: None,
                });
            }
            ["attempts", PROJECTS, project, _] => course.stages(project).first().copied()?.clone(),
            ["attempts" | "starts", _, key, _] | ["starts", key] => version(course, key)?,
            _ => return None,
        };

        Some(Self {
            dir: exercise.code_dir() + "/",
            exercise: Some(exercise),
        })
    }
}

/// Returns the version with a key such as `two_sum` or `two_sum-python`.
fn version(course: &Course, key: &str) -> Option<Exercise> {
    let name = key.split('-').next()?;
    let exercise = course.exercise(name)?;

    let mut versions = exercise.variants_in(&Language::KNOWN).into_iter();
    let version = versions.find(|it| it.version_key_for(name) == key);
    Some(version.unwrap_or_else(|| exercise.clone()))
}
