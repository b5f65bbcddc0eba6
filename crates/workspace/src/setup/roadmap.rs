//! Keeps the installed exercises and `ROADMAP.md` in step with the learner's choices.

use backlings_course::Course;
use backlings_progress::Store;
use backlings_study::activity;

use super::install::install;
use crate::{Workspace, files, planning};

/// Calls [`install_roadmap`] if the progress has changed since the last time. That takes one small
/// read otherwise.
///
/// # Errors
/// See [`install_roadmap`].
pub fn refresh_roadmap(
    workspace: &Workspace,
    course: &Course,
    store: &Store,
) -> anyhow::Result<Vec<String>> {
    if planning::is_index_current(workspace, store) {
        return Ok(Vec::new());
    }

    log::debug!("the progress has changed, so the roadmap may be outdated");
    install_roadmap(workspace, course, store)
}

/// Installs the exercises that the learner's choices require, and then writes the index that links
/// to them. Returns notes for the learner.
///
/// # Errors
/// Fails if the index can't be written.
pub fn install_roadmap(
    workspace: &Workspace,
    course: &Course,
    store: &Store,
) -> anyhow::Result<Vec<String>> {
    let mut notes = Vec::new();
    if let Err(error) = install_required_versions(workspace, course, store) {
        notes.push(format!(
            "{error:#}; fix that, and run `backlings update` to install the rest of your exercises"
        ));
    }

    notes.extend(planning::write_index(workspace, course, store)?);
    Ok(notes)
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
