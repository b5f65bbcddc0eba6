//! Decides which versions of an exercise a workspace contains, and installs them.
//!
//! The Rust version is always installed, so the cargo packages don't depend on the learner's
//! language. A Python version is added when it is first selected, and is never removed.

use backlings_course::{Course, Exercise, Language};
use backlings_judge::Sources;
use backlings_progress::Progress;

use super::Workspace;
use super::files::Contents;

impl Workspace {
    /// Installs the versions that are selected in `course` and that the workspace has never had.
    /// Existing files are never changed. An exercise that is new or has been renamed is left to
    /// `update`.
    ///
    /// # Errors
    /// Fails if a course file is unreadable or the workspace isn't writable.
    pub fn install_selected_versions(&self, course: &Course) -> anyhow::Result<()> {
        // Every command does this, so it checks only the file that is installed last.
        let is_missing = |it: &&Exercise| {
            !self.base_dir(&it.dir()).join(it.tests_file()).exists()
                && self.base_dir(&it.shared_dir()).is_dir()
        };
        let selected = course.exercises().iter().filter(|it| it.is_python());
        for exercise in selected.filter(is_missing) {
            for file in self.starting_files(course, exercise)?.files {
                let path = self.dir(exercise).join(&file.name);
                if matches!(Contents::of(&path), Contents::Missing) && !path.is_symlink() {
                    self.install_file(exercise, &file)?;
                } else if self.base_version(exercise, &file.name).is_none() {
                    self.save_base_version(exercise, &file)?;
                }
            }
        }
        Ok(())
    }

    /// Returns the version to recheck. That is the selected one, unless the learner switched the
    /// language after a pass and hasn't passed again since.
    pub fn version_to_recheck(
        &self,
        course: &Course,
        exercise: &Exercise,
        progress: &Progress,
    ) -> Exercise {
        let other = exercise.other_version.as_ref();
        let other = other.and_then(|other| exercise.in_language(other.language));
        let done = progress.done.get(&exercise.name);
        let done = done.filter(|_| !progress.in_review(&exercise.name));
        let is_started = |version: &Exercise| {
            let sources = Sources::read(self.root(), version);
            sources.is_ok_and(|sources| !self.is_untouched(course, version, &sources))
        };
        let holds_the_answer = |other: &Exercise| {
            done.is_some_and(|done| {
                self.current_hashes(other).contains(&done.hash)
                    || is_started(other) && !is_started(exercise)
            })
        };
        other
            .filter(holds_the_answer)
            .unwrap_or_else(|| exercise.clone())
    }

    /// Returns the versions of an exercise that belong in this workspace, if the exercise is or
    /// will be installed in `shared_dir`.
    pub(super) fn versions_in(&self, exercise: &Exercise, shared_dir: &str) -> Vec<Exercise> {
        // A ticket's languages share its statement and its tests.
        if exercise.is_ticket() {
            return vec![exercise.clone()];
        }
        let has_python = || {
            let dir = format!("{shared_dir}/{}", backlings_course::python::DIR);
            exercise.is_python() || self.base_dir(&dir).is_dir()
        };
        let versions = Language::ALL.into_iter();
        let versions = versions.filter_map(|language| exercise.in_language(language));
        versions
            .filter(|version| !version.is_python() || has_python())
            .collect()
    }

    /// Returns all versions of all exercises that belong in this workspace.
    pub(super) fn versions(&self, course: &Course) -> Vec<Exercise> {
        let exercises = course.exercises().iter();
        exercises
            .flat_map(|exercise| self.versions_in(exercise, &exercise.shared_dir()))
            .collect()
    }
}
