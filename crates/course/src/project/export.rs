//! The optional files that `export` uses for a project. They belong to its first stage.

use std::collections::BTreeSet;

use crate::{ContentHash, Course, CourseError, Exercise, File, Language};

/// The name of a project's README.
pub const README: &str = "README.md";
/// The template of the README that an export gets.
pub const README_TEMPLATE: &str = "export/README.md";
/// The hashes of READMEs and references that the course used to have, one on each line.
pub const FORMER_HASHES: &str = "export/former-hashes.txt";

/// Identifies a text, however its lines are wrapped and ended.
pub fn text_hash(text: &str) -> String {
    ContentHash::of(text.split_whitespace().map(|word| ("", word.as_bytes()))).to_string()
}

impl Course {
    /// Returns the path of [`README_TEMPLATE`] or [`FORMER_HASHES`] for the project of `stage`.
    pub fn export_path(&self, stage: &Exercise, name: &str) -> String {
        format!("{}/{name}", self.first_stage(stage).dir())
    }

    /// Reads the file at [`Self::export_path`], if there is one.
    pub fn export_file(&self, stage: &Exercise, name: &str) -> Result<Option<String>, CourseError> {
        let path = self.export_path(stage, name);
        if !self.bundle.contains(&path) {
            return Ok(None);
        }
        Ok(Some(self.bundle.text(&path)?.into_owned()))
    }

    /// Returns the starter of the project of `stage`, followed by each commit of the reference.
    pub fn project_versions(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Vec<Vec<File>>, CourseError> {
        let mut files = self.starter(stage, language)?;
        let mut revisions = vec![files.clone()];
        let Some(project) = stage.project() else {
            return Ok(revisions);
        };

        for project_stage in self.all_stages(project) {
            if !self.has_reference(project_stage, language) {
                continue;
            }

            let mut reference = files.clone();
            let path = Self::changes_path(project_stage, language);
            self.replay(&path, &mut reference, |files| {
                revisions.push(files.to_vec())
            })?;

            // Later stages don't build on an optional one.
            if !project_stage.is_optional_stage() {
                files = reference;
            }
        }
        Ok(revisions)
    }
}

/// Returns the [`text_hash`] of the README in each revision of a project.
pub fn readme_hashes(revisions: &[Vec<File>]) -> BTreeSet<String> {
    let readmes = revisions
        .iter()
        .flatten()
        .filter(|file| file.name == README);
    readmes.map(|file| text_hash(&file.text())).collect()
}
