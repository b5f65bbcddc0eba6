//! The clone of our repository that backlings is run from.
//!
//! It has each stub at the same path as the workspace, so learners edit it by mistake. The next
//! `cargo run` embeds that edit, which must not become the workspace's starting code.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use backlings_base::fs_util::modified;
use backlings_base::installation::cargo_run_dir;
use backlings_base::supervise::git;
use backlings_course::{Bundle, Course, CourseError, Exercise};

use crate::{Workspace, files};

/// The paths that `build.rs` embeds.
const COURSE: [&str; 5] = ["info.toml", "course", "exercises", "solutions", "kit"];

/// How long it may take to unpack or copy the files of one exercise.
const UNPACKING_TIME: Duration = Duration::from_secs(10);

/// A clone, and its uncommitted changes to the course.
pub struct SourceClone {
    dir: PathBuf,
    /// The changed and untracked paths, or `None` without Git.
    changes: Option<Vec<String>>,
}

impl SourceClone {
    /// Generated copies of the projects' references. They are for the repository's readers, and
    /// aren't part of the course.
    pub const FINISHED_PROJECTS: &str = "solutions/projects/";

    /// Returns whether `dir` is the root of a clone.
    pub fn is_at(dir: &Path) -> bool {
        let manifest = || fs::read_to_string(dir.join("Cargo.toml")).unwrap_or_default();
        dir.join("info.toml").is_file() && manifest().contains("name = \"backlings\"")
    }

    /// Finds the clone that cargo ran or that contains the workspace. A course in a directory has
    /// none, because its author edits the stubs on purpose.
    pub(crate) fn find(workspace: &Workspace, course: &Course) -> Option<PathBuf> {
        let dir = cargo_run_dir().or_else(|| Some(workspace.root().parent()?.into()))?;
        (course.bundle().dir().is_none() && Self::is_at(&dir)).then_some(dir)
    }

    pub(crate) fn read(dir: PathBuf) -> Self {
        let args = ["--no-optional-locks", "status", "-z", "--no-renames"];
        let status = git::query(&dir, &[&args[..], &COURSE].concat()).ok();
        let changes = status.map(|status| {
            let status = String::from_utf8_lossy(&status);
            let paths = status.split('\0').filter_map(|entry| entry.get(3..));
            let in_course = paths.filter(|path| !path.starts_with(Self::FINISHED_PROJECTS));
            in_course.map(String::from).collect()
        });
        Self { dir, changes }
    }

    /// Returns whether one of a version's stubs seems to have been edited by a learner.
    pub(crate) fn is_edited(&self, version: &Exercise, path: &str) -> bool {
        let metadata = format!("{}/exercise.toml", version.shared_dir());
        let Some(changes) = &self.changes else {
            let time = |path: &str| modified(&self.dir.join(path));
            let unpacked = time(&metadata).max(time("Cargo.toml"));
            return unpacked.is_some_and(|it| time(path) > Some(it + UNPACKING_TIME));
        };
        let solution = version.shared_dir().replacen("exercises", "solutions", 1) + "/";
        let is_authoring = |it: &String| *it == metadata || it.starts_with(&solution);
        changes.iter().any(|it| it == path) && !changes.iter().any(is_authoring)
    }

    /// Returns `course` with the originals of the stubs that were edited in the clone. They come
    /// from Git, or else from the workspace, which doesn't have to exist yet.
    pub fn without_edits(workspace: &Workspace, course: Course) -> Result<Course, CourseError> {
        let Some(dir) = Self::find(workspace, &course) else {
            return Ok(course);
        };
        let Bundle::Embedded(files) = course.bundle() else {
            return Ok(course);
        };

        if files::was_last_installed(workspace, course.bundle()) {
            return Ok(course);
        }

        let clone = Self::read(dir);
        let mut originals = BTreeMap::new();
        for version in course.exercises().iter().flat_map(Exercise::versions) {
            for (name, path) in stubs(version).filter(|(_, path)| clone.is_edited(version, path)) {
                log::info!("ignoring the edit to {path} in the clone");
                let committed = git::query(&clone.dir, &["show", &format!("HEAD:{path}")]).ok();
                let original = committed.or_else(|| files::base_copy(workspace, version, name));
                if let Some(bytes) = original {
                    originals.insert(path, bytes);
                }
            }
        }

        let has_uncommitted_changes = clone.changes.is_some_and(|paths| !paths.is_empty());
        if originals.is_empty() && !has_uncommitted_changes {
            return Ok(course);
        }

        let mut files = files.clone();
        files.original_stubs = Some(originals);
        Course::from_bundle(Bundle::Embedded(files))
    }
}

/// Returns the name and the path of each file that the learner edits.
pub(crate) fn stubs(version: &Exercise) -> impl Iterator<Item = (&str, String)> {
    let names: &[String] = if version.edits_project() {
        &[]
    } else {
        &version.files
    };
    names
        .iter()
        .map(|name| (name.as_str(), format!("{}/{name}", version.dir())))
}
