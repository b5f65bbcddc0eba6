//! What an explanation needs to know about a project.

use std::path::PathBuf;

use backlings_course::File;
use backlings_course::project::config::ProjectConfig;
use backlings_judge::project::project_dir;
use backlings_judge::{ProjectExercise, Request, project_config};

use crate::starting_code::StartingCode;

/// The code of a stage or a ticket, as it was tested.
pub(crate) struct Project<'a> {
    /// The directory that the service ran in.
    pub(crate) dir: PathBuf,
    /// The learner's directory, relative to the workspace's root.
    pub(crate) shown_dir: String,
    pub(crate) config: ProjectConfig,
    pub(crate) files: &'a [File],
    pub(crate) starting_code: StartingCode<'a>,
}

impl<'a> Project<'a> {
    /// Returns `None` for other exercises, and for a project whose configuration kept it from running.
    pub(crate) fn of(request: &Request<'a>) -> Option<Self> {
        let stage = ProjectExercise::of(request.exercise)?;
        let files = &request.sources.files;
        let shown_dir = stage.code_dir();
        let config = project_config(&request.judge.dir().join(&shown_dir), files).ok()?;

        Some(Self {
            dir: project_dir(request.judge, &stage, &config),
            starting_code: StartingCode::of(request.course, request.exercise, config.language),
            shown_dir,
            config,
            files,
        })
    }
}
