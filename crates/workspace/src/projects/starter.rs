//! The code with which a project is created.

use backlings_course::{Course, CourseError, Exercise, File, Language};

use super::{first_stages, project_language, starter_language};
use crate::{Workspace, files};

/// A project's starting code.
#[derive(Clone, Debug)]
pub(crate) struct Starter {
    /// The project's first stage.
    pub(crate) stage: Exercise,
    pub(crate) files: Vec<File>,
    /// Whether `reset` needs a copy in order to return to the same language.
    pub(crate) needs_start: bool,
}

impl Starter {
    /// Loads the starter of the project that `stage` belongs to. It is in the language that the learner
    /// has chosen, or else in that of their other projects.
    pub(crate) fn load(
        workspace: &Workspace,
        course: &Course,
        stage: &Exercise,
        chosen: Option<Language>,
    ) -> Result<Self, CourseError> {
        let in_use = || first_stages(course).find_map(|it| project_language(workspace, it));
        let language = starter_language(course, stage, chosen.or_else(in_use));

        Ok(Self {
            stage: course.first_stage(stage).clone(),
            files: course.starter(stage, language)?,
            needs_start: chosen.is_some() || language != starter_language(course, stage, None),
        })
    }

    /// Returns each file's path relative to the workspace root, and its contents.
    pub(crate) fn paths(&self) -> impl Iterator<Item = (String, &[u8])> {
        let dir = self.stage.code_dir();
        (self.files.iter()).map(move |file| (format!("{dir}/{}", file.name), &file.bytes[..]))
    }
}

/// Returns whether the workspace has never had the project that `stage` belongs to. A project arrives
/// with any one of its stages, so one that the learner has deleted isn't left out.
pub(crate) fn is_left_out(workspace: &Workspace, course: &Course, stage: &Exercise) -> bool {
    let Some(project) = stage.project() else {
        return false;
    };
    if !stage.is_stage() || workspace.project_dir(stage).symlink_metadata().is_ok() {
        return false;
    }

    let stages = course.all_stages(project);
    stages.iter().all(|it| files::is_left_out(workspace, it))
}
