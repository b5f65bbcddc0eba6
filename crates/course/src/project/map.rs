//! Finds the overview of the starting code for a learner who joins a project midway.

use crate::{Course, CourseError, Exercise, Language};

/// Begins a map's last section, which is about its own stage's task.
const TASK_HEADING: &str = "\n## Where to start";

impl Course {
    /// Returns the path of a stage's own map, if it has one in this language.
    pub fn map_path(&self, stage: &Exercise, language: Language) -> Option<String> {
        let path = format!("{}/map/{}.md", stage.dir(), language.name());
        self.bundle.contains(&path).then_some(path)
    }

    /// Returns the Markdown of the nearest map. If that is another stage's, it says so.
    ///
    /// # Errors
    /// Fails if the map can't be read.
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
        Ok(Some(format!(
            "This map describes the starting code of `{}`.\n\
             Yours is for `{}`, so some files and features may be missing or different.\n\n{overview}",
            described.name, stage.name
        )))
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
