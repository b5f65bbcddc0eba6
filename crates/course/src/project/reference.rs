//! Builds a project's starters and references from the course's diffs.

use super::{patch, ticket};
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

    /// Returns the path of the map of a stage's starting code, if it has one in this language.
    pub fn map_path(&self, stage: &Exercise, language: Language) -> Option<String> {
        let path = format!("{}/map/{}.md", stage.dir(), language.name());
        self.bundle.contains(&path).then_some(path)
    }

    /// Returns whether there is a reference for a stage in this language.
    pub fn has_reference(&self, stage: &Exercise, language: Language) -> bool {
        self.bundle.contains(&Self::changes_path(stage, language))
    }

    /// Returns the reference's changes for a stage, as a diff.
    pub fn changes(&self, stage: &Exercise, language: Language) -> Result<String, CourseError> {
        let diff = self.bundle.text(&Self::changes_path(stage, language))?;
        Ok(diff.into_owned())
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
        self.apply(&Self::changes_path(stage, language), &mut files)?;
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
        patch::apply(&self.bundle.text(&path)?, &mut files)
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

    pub(super) fn apply(&self, path: &str, files: &mut Vec<File>) -> Result<(), CourseError> {
        patch::apply(&self.bundle.text(path)?, files)
            .map_err(|error| self.bundle.wrong(path, error.to_string()))
    }
}
