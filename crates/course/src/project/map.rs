//! Finds the overview of the starting code for a learner who joins a project midway.

use crate::{Course, CourseError, Exercise, File, Language};

/// Begins a map's last section, which is about its own stage's task.
const TASK_HEADING: &str = "\n## Where to start";

impl Course {
    /// Returns the path of a stage's own map, if it has one in this language.
    pub fn map_path(&self, stage: &Exercise, language: Language) -> Option<String> {
        let path = format!("{}/map/{}.md", stage.dir(), language.name());
        self.bundle.contains(&path).then_some(path)
    }

    /// Returns the Markdown of the nearest map. Another stage's map loses its task, and whatever it says
    /// about files that this stage's starting code lacks.
    ///
    /// # Errors
    /// Fails if the map or the references can't be read.
    pub fn nearest_map(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Result<Option<String>, CourseError> {
        if let Some(path) = self.map_path(stage, language) {
            return Ok(Some(self.bundle.text(&path)?.into_owned()));
        }
        let Some((described, path)) = self.nearest_stage_with_map(stage, language) else {
            return Ok(None);
        };

        let map = self.bundle.text(&path)?;
        let overview = map.split(TASK_HEADING).next().unwrap_or_default();

        let described_files = self.reference_before(described, language)?;
        let own_files = self.reference_before(stage, language)?;
        let is_missing =
            |name: &str| has_path(&described_files, name) && !has_path(&own_files, name);
        Ok(Some(without_passages_naming(overview, is_missing)))
    }

    /// Returns the next stage with a map, or else the last one, along with the map's path. A later map
    /// fits better, because a stage that begins a new part of the project may reorganize the code.
    fn nearest_stage_with_map(
        &self,
        stage: &Exercise,
        language: Language,
    ) -> Option<(&Exercise, String)> {
        let position = self.earlier_stages(stage).len();
        let stages = self.stages(stage.project()?).into_iter().enumerate();

        // Most of a map's files don't exist until the project is halfway to its stage.
        let candidates = stages.take(position * 2);

        let mut nearest = None;
        for (index, candidate) in candidates {
            if let Some(path) = self.map_path(candidate, language) {
                nearest = Some((candidate, path));
                if index >= position {
                    break;
                }
            }
        }
        nearest
    }
}

/// Whether `path` is one of the files, or a directory that has some of them.
fn has_path(files: &[File], path: &str) -> bool {
    let is_dir = path.ends_with('/');
    files
        .iter()
        .any(|file| file.name == path || (is_dir && file.name.starts_with(path)))
}

/// Removes each paragraph and each row of a table that has a missing name in backticks.
fn without_passages_naming(map: &str, is_missing: impl Fn(&str) -> bool) -> String {
    let is_true = |passage: &str| !passage.split('`').skip(1).step_by(2).any(&is_missing);

    let map = map.trim_end().replace("\r\n", "\n");
    let mut paragraphs = Vec::new();
    for paragraph in map.split("\n\n") {
        if paragraph.starts_with('|') {
            let rows: Vec<&str> = paragraph.lines().filter(|row| is_true(row)).collect();
            paragraphs.push(rows.join("\n"));
        } else if is_true(paragraph) {
            paragraphs.push(paragraph.into());
        }
    }
    paragraphs.join("\n\n") + "\n"
}
