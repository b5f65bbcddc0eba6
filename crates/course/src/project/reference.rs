//! Builds a project's starters and references from the course's diffs.

use super::{patch, series, ticket};
use crate::{Course, CourseError, Exercise, File, Language};

impl Course {
    /// Returns the path of the diff that creates the starter. It belongs to the first stage.
    pub fn starter_path(&self, stage: &Exercise, language: Language) -> String {
        let dir = self.first_stage(stage).dir();
        format!("{dir}/starter/{}.diff", language.name())
    }

    /// Returns the path of the diff with the reference's changes for a stage.
    pub fn changes_path(stage: &Exercise, language: Language) -> String {
        let root = stage.solution_root();
        let language = language.name();
        match stage.ticket() {
            Some(_) => format!("{root}/{language}/{}", ticket::FIX),
            None => format!("{root}/{language}.diff"),
        }
    }

    /// Returns whether there is a reference for a stage in this language.
    pub fn has_reference(&self, stage: &Exercise, language: Language) -> bool {
        self.bundle.contains(&Self::changes_path(stage, language))
    }

    /// Returns whether the reference has a commit for each of a stage's parts.
    pub fn has_part_commits(&self, stage: &Exercise, language: Language) -> bool {
        let changes = self.bundle.text(&Self::changes_path(stage, language));
        changes.is_ok_and(|changes| series::is_series(&changes))
    }

    /// Returns the reference's changes for a whole stage, as one diff.
    pub fn changes(&self, stage: &Exercise, language: Language) -> Result<String, CourseError> {
        let diff = self.bundle.text(&Self::changes_path(stage, language))?;
        if !series::is_series(&diff) {
            return Ok(diff.into_owned());
        }

        let before = self.reference_before(stage, language)?;
        let mut after = before.clone();
        self.apply(&Self::changes_path(stage, language), &mut after)?;
        Ok(patch::diff(&before, &after))
    }

    /// Returns the diff of each part's commit, which is empty if the part needs no new code. Returns
    /// no diffs if the reference has one commit for the whole stage, or none.
    pub fn part_changes(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Vec<String>, CourseError> {
        if !self.has_part_commits(stage, language) {
            return Ok(Vec::new());
        }

        let changes = self.bundle.text(&Self::changes_path(stage, language))?;
        Ok(series::split(&changes)
            .into_iter()
            .map(String::from)
            .collect())
    }

    /// Returns the reference's files after each of the commits in [`Self::part_changes`].
    pub fn reference_after_parts(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Vec<Vec<File>>, CourseError> {
        let mut revisions = Vec::new();
        if self.has_part_commits(stage, language) {
            let mut files = self.reference_before(stage, language)?;
            self.replay(&Self::changes_path(stage, language), &mut files, |files| {
                revisions.push(files.to_vec());
            })?;
        }
        Ok(revisions)
    }

    /// Returns the reference's files as they are when a stage begins.
    pub fn reference_before(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Vec<File>, CourseError> {
        let base = self.replay_stages(stage, language, |_, _| {})?;
        if stage.is_ticket() {
            return self.replay_history(stage, language, base, |_, _| {});
        }
        Ok(base)
    }

    /// Returns every version of the files that the starting code of a stage, or of an earlier one, has.
    pub fn starting_files(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Vec<File>, CourseError> {
        let mut versions = self.starter(stage, language)?;
        self.replay_stages(stage, language, |_, files| {
            for file in files {
                if !versions.contains(file) {
                    versions.push(file.clone());
                }
            }
        })?;
        Ok(versions)
    }

    /// Applies the changes of the stages that `exercise` builds on to the starter, and calls `each`
    /// with the files after every stage.
    pub(super) fn replay_stages(
        &self,
        exercise: &Exercise,
        language: Language,
        mut each: impl FnMut(&Exercise, &[File]),
    ) -> Result<Vec<File>, CourseError> {
        let stages = self.base_stages(exercise)?;
        let mut files = self.starter(exercise, language)?;
        for stage in stages {
            if !stage.is_side_stage() || self.has_reference(stage, language) {
                self.apply(&Self::changes_path(stage, language), &mut files)?;
                each(stage, &files);
            }
        }
        Ok(files)
    }

    /// Returns the reference's files as they are when a stage is done.
    pub fn reference_after(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Vec<File>, CourseError> {
        let mut files = self.reference_before(stage, language)?;
        if stage.has_solution() {
            self.apply(&Self::changes_path(stage, language), &mut files)?;
        }
        Ok(files)
    }

    /// Returns the files that the reference adds in a side stage.
    ///
    /// # Errors
    /// Fails if the diff also changes or deletes a file.
    pub fn added_files(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Vec<File>, CourseError> {
        let path = Self::changes_path(stage, language);
        let mut files = Vec::new();
        let what = "the reference of a side stage may only add files";
        series::replay(&self.bundle.text(&path)?, &mut files, |_| {})
            .map_err(|_| self.bundle.wrong(&path, what.to_string()))?;
        Ok(files)
    }

    /// Returns the starter of the project that `stage` belongs to.
    pub fn starter(&self, stage: &Exercise, language: Language) -> Result<Vec<File>, CourseError> {
        let mut files = Vec::new();
        self.apply(&self.starter_path(stage, language), &mut files)?;
        Ok(files)
    }

    /// Returns the starters of the course's earlier releases, which workspaces may still have.
    pub fn former_starters(&self, stage: &Exercise) -> Result<Vec<Vec<File>>, CourseError> {
        let read = |path: &String| {
            let mut files = Vec::new();
            self.apply(path, &mut files).map(|()| files)
        };
        self.former_starter_paths(stage)?.iter().map(read).collect()
    }

    /// Returns the paths of the diffs that create the [former starters](Self::former_starters).
    pub fn former_starter_paths(&self, stage: &Exercise) -> Result<Vec<String>, CourseError> {
        let first = self.first_stage(stage);
        self.bundle.list(&format!("{}/starter/former", first.dir()))
    }

    fn apply(&self, path: &str, files: &mut Vec<File>) -> Result<(), CourseError> {
        self.replay(path, files, |_| {})
    }

    /// Applies the changes at `path`, and calls `each` with the files after every commit in them.
    pub(super) fn replay(
        &self,
        path: &str,
        files: &mut Vec<File>,
        each: impl FnMut(&[File]),
    ) -> Result<(), CourseError> {
        series::replay(&self.bundle.text(path)?, files, each)
            .map_err(|error| self.bundle.wrong(path, error.to_string()))
    }
}
