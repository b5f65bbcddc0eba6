//! Finds a workspace, and says where things are in it.

use std::io::ErrorKind::{PermissionDenied, ReadOnlyFilesystem};
use std::path::{Path, PathBuf};

use backlings_base::paths::{self, lexical, resolved};
use backlings_course::{Course, Exercise};
use backlings_progress::{StateDir, StatePaths};

/// The name of the state directory, where backlings stores its own files in a workspace.
pub const STATE: &str = ".backlings";

/// The name of the directory of the base copies, which is in the state directory.
pub const BASE_COPIES: &str = "laid";

/// A learner's workspace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Workspace {
    root: PathBuf,
}

impl Workspace {
    /// Finds the workspace that contains `start` by searching upward.
    pub fn find(start: &Path) -> Option<Self> {
        let start = std::path::absolute(start).ok()?;
        start.ancestors().find(|dir| Self::is_at(dir)).map(Self::at)
    }

    /// Returns whether `dir` is the root of a workspace.
    pub fn is_at(dir: &Path) -> bool {
        dir.join(STATE).is_dir() && dir.join("exercises").exists()
    }

    pub fn at(dir: &Path) -> Self {
        Self { root: dir.into() }
    }

    /// Returns the workspace's root directory.
    pub fn root(&self) -> &Path {
        &self.root
    }

    /// Returns the path of the state directory.
    pub fn state(&self) -> PathBuf {
        self.root.join(STATE)
    }

    /// Returns the paths of the progress store's files.
    pub fn state_paths(&self) -> StatePaths {
        StatePaths::of(&self.state())
    }

    /// Returns the directory of the files that can be deleted at any time.
    pub fn cache_dir(&self) -> PathBuf {
        self.state_paths().cache
    }

    pub fn state_dir(&self) -> StateDir {
        StateDir(self.state())
    }

    /// Returns whether this user may not write to the workspace. One on a full disk isn't read-only.
    pub fn is_read_only(&self) -> bool {
        tempfile::tempfile_in(self.state())
            .is_err_and(|error| matches!(error.kind(), PermissionDenied | ReadOnlyFilesystem))
    }

    /// Returns the directory with the code that each stage began from.
    pub(crate) fn starts_dir(&self) -> PathBuf {
        self.state().join("starts")
    }

    /// Formats an absolute path for a message (see [`paths::shown`]).
    pub fn display_path(&self, path: &Path) -> String {
        paths::shown(self.relative_path(path))
    }

    /// Returns a path relative to the workspace if possible, with forward slashes on every platform.
    pub(crate) fn relative_path(&self, path: &Path) -> String {
        let path = path.strip_prefix(&self.root).unwrap_or(path);
        path.to_string_lossy()
            .replace(std::path::MAIN_SEPARATOR, "/")
    }

    /// Resolves an exercise name or a path, such as `two_sum`, `exercises/01_…/two_sum/tests.rs` or
    /// `.`.
    pub(crate) fn resolve_exercise<'t>(
        &self,
        course: &'t Course,
        word: &str,
        cwd: &Path,
    ) -> Option<&'t Exercise> {
        if let Some(exercise) = course.exercise(word) {
            return Some(exercise);
        }

        let looks_like_a_path = word.contains(['/', '\\', '.']);
        if !looks_like_a_path {
            return None;
        }
        self.exercise_containing(course, &cwd.join(word))
    }

    /// Returns the exercise whose directory contains `path`, following symbolic links if necessary.
    pub fn exercise_containing<'t>(&self, course: &'t Course, path: &Path) -> Option<&'t Exercise> {
        let path = std::path::absolute(path).ok()?;
        let within = |path: &Path, root: &Path| exercise_at(course, path.strip_prefix(root).ok()?);
        within(&lexical(&path), &self.root).or_else(|| {
            let root = resolved(&self.root).next()?;
            resolved(&path).find_map(|path| within(&path, &root))
        })
    }

    /// Returns an exercise's directory.
    pub fn dir(&self, exercise: &Exercise) -> PathBuf {
        self.root.join(exercise.dir())
    }

    /// Returns the directory of the base copies, which mirrors the workspace.
    pub(crate) fn base_root(&self) -> PathBuf {
        self.root.join(STATE).join(BASE_COPIES)
    }

    /// Returns the directory that contains an exercise's base copies.
    pub fn base_dir(&self, exercise_dir: &str) -> PathBuf {
        self.base_root().join(exercise_dir)
    }

    pub(crate) fn project_dir(&self, stage: &Exercise) -> PathBuf {
        self.root.join(stage.code_dir())
    }
}

/// Returns the exercise whose directory contains `path`, which is relative to the workspace root.
fn exercise_at<'t>(course: &'t Course, path: &Path) -> Option<&'t Exercise> {
    let mut parts = path.iter().map(|part| part.to_string_lossy());
    let top = parts.next()?;
    let topic = parts.next()?;
    let exercise = course.exercise(&parts.next()?)?;

    let is_its_dir =
        (top == "exercises" || top == "solutions") && topic == exercise.topic_dir.as_str();
    is_its_dir.then_some(exercise)
}
