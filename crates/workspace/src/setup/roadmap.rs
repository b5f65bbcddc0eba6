//! Keeps the installed exercises and `ROADMAP.md` in step with the learner's choices.

use backlings_base::logging::LogError;
use backlings_course::Course;
use backlings_progress::Store;
use backlings_study::activity;

use super::install::install;
use crate::{Workspace, files, planning};

/// The result of [`install_roadmap`].
#[derive(Default)]
pub struct RoadmapInstallation {
    /// Notes about the files that were saved.
    pub notes: Vec<String>,
    /// Why some exercises are missing, and what to do about it.
    pub failure: Option<String>,
}

impl RoadmapInstallation {
    /// Returns the notes, followed by the failure.
    pub fn messages(self) -> Vec<String> {
        self.notes.into_iter().chain(self.failure).collect()
    }
}

/// Calls [`install_roadmap`] if the progress has changed since the last time. That takes one small
/// read otherwise.
pub fn refresh_roadmap(
    workspace: &Workspace,
    course: &Course,
    store: &Store,
) -> RoadmapInstallation {
    if planning::is_index_current(workspace, store) {
        return RoadmapInstallation::default();
    }

    log::debug!("the progress has changed, so the roadmap may be outdated");
    install_roadmap(workspace, course, store)
}

/// Installs the exercises that the learner's choices require, and then writes the index that links
/// to them. A read-only workspace works without either.
pub fn install_roadmap(
    workspace: &Workspace,
    course: &Course,
    store: &Store,
) -> RoadmapInstallation {
    let mut installation = RoadmapInstallation::default();
    if let Err(error) = install_required_versions(workspace, course, store)
        && !workspace.is_read_only()
    {
        installation.failure = Some(format!(
            "{error:#}; fix that, and run `backlings update` to install the rest of your exercises"
        ));
    }

    let notes = planning::write_index(workspace, course, store).log_error("writing the index");
    installation.notes = notes.unwrap_or_default();
    installation
}

fn install_required_versions(
    workspace: &Workspace,
    course: &Course,
    store: &Store,
) -> anyhow::Result<()> {
    if !files::layout(workspace).is_on_demand() {
        return Ok(());
    }

    let activity = activity(course, store)?;
    let versions = files::required_versions(workspace, course, store.progress(), &activity);
    install(workspace, course, &versions)
}
