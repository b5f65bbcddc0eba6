//! Decides which versions of an exercise a workspace contains, and installs them.
//!
//! The Rust version is always installed, so the cargo packages don't depend on the learner's
//! language. A Python version is added when it is first selected, and is never removed.

use backlings_course::{Course, Exercise};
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
        for exercise in self.missing_versions(course) {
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

    /// Returns the selected versions that [`Self::install_selected_versions`] would install.
    pub(super) fn missing_versions<'c>(&self, course: &'c Course) -> Vec<&'c Exercise> {
        // Every command does this, so it checks only the file that is installed last.
        let is_missing = |it: &&Exercise| {
            it.subdirectory().is_some()
                && !self.base_dir(&it.dir()).join(it.tests_file()).exists()
                && self.base_dir(&it.shared_dir()).is_dir()
        };
        course.exercises().iter().filter(is_missing).collect()
    }

    /// Returns whether the learner has edited this version's files.
    pub(super) fn is_started(&self, course: &Course, version: &Exercise) -> bool {
        let sources = Sources::read(self.root(), version);
        sources.is_ok_and(|sources| !self.is_untouched(course, version, &sources))
    }

    /// Returns the version to recheck. That is the selected one, unless the learner switched the
    /// language after a pass and hasn't passed again since.
    pub fn version_to_recheck(
        &self,
        course: &Course,
        exercise: &Exercise,
        progress: &Progress,
    ) -> Exercise {
        let others = exercise.separate_versions().skip(1);
        let mut others = others.filter_map(|other| exercise.in_language(other.language()));
        let done = progress.done.get(&exercise.name);
        let done = done.filter(|_| !progress.in_review(&exercise.name));
        let is_started = |version: &Exercise| self.is_started(course, version);
        let holds_the_answer = |other: &Exercise| {
            done.is_some_and(|done| {
                self.current_hashes(other).contains(&done.hash)
                    || is_started(other) && !is_started(exercise)
            })
        };
        others
            .find(holds_the_answer)
            .unwrap_or_else(|| exercise.clone())
    }

    /// Returns the versions of an exercise that belong in this workspace, if the exercise is or
    /// will be installed in `shared_dir`.
    pub(super) fn versions_in(&self, exercise: &Exercise, shared_dir: &str) -> Vec<Exercise> {
        let belongs = |version: &&Exercise| match version.subdirectory() {
            Some(name) if version.language() != exercise.language() => {
                self.base_dir(&format!("{shared_dir}/{name}")).is_dir()
            }
            _ => true,
        };
        let versions = exercise.separate_versions().filter(belongs);
        let mut versions: Vec<Exercise> = versions
            .filter_map(|it| exercise.in_language(it.language()))
            .collect();
        versions.sort_by_key(Exercise::language);
        versions
    }

    /// Returns all versions of all exercises that belong in this workspace.
    pub(super) fn versions(&self, course: &Course) -> Vec<Exercise> {
        let exercises = course.exercises().iter();
        exercises
            .flat_map(|exercise| self.versions_in(exercise, &exercise.shared_dir()))
            .collect()
    }
}
