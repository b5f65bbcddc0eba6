//! Checks that a snapshot is whole before its code replaces the learner's.

use anyhow::bail;
use backlings_base::text::first_few;
use backlings_judge::list_project;
use backlings_progress::{Damage, Snapshot, Store};

use crate::{WorkingCopy, Workspace, files, projects};

/// Snapshots are new files, so `git commit -a` commits the history without them.
pub(super) const HOW_TO_FETCH: &str = "If you work on another computer too, run `git add -A` there, \
    commit and pull, or wait for your folder to sync";

/// Returns a remark if the snapshot lacks files that the learner had added.
///
/// # Errors
/// Fails if the snapshot is missing or mixed, or lacks a file of the starting code.
pub(super) fn check(
    copy: WorkingCopy<'_>,
    snapshot: &Snapshot,
    store: &Store,
) -> anyhow::Result<Option<String>> {
    let mut missing = missing_files(copy.workspace, snapshot, store)?;
    if missing.is_empty() {
        return Ok(None);
    }

    // The copies of ignored files stay out of Git, and would never be put back.
    if copy.exercise.edits_project()
        && let Ok(project) = list_project(&projects::code_location(copy))
    {
        missing.retain(|name| !project.leaves_out(name));
    }

    let path = copy.workspace.display_path(&snapshot.path);
    let mut required = copy.starting_names();
    required.retain(|name| !name.starts_with('.'));
    if missing
        .iter()
        .any(|name| required.contains(&files::current_file_name(copy.exercise, name)))
    {
        let names = first_few(&missing);
        bail!(
            "{names} is missing from the snapshot {path}, so nothing was changed. {HOW_TO_FETCH}"
        );
    }
    Ok((!missing.is_empty()).then(|| projects::left_behind_remark(&missing)))
}

/// Returns the names of the files that a snapshot has lost.
///
/// # Errors
/// Fails if the whole snapshot is missing or mixed.
pub(super) fn missing_files(
    workspace: &Workspace,
    snapshot: &Snapshot,
    store: &Store,
) -> anyhow::Result<Vec<String>> {
    let path = workspace.display_path(&snapshot.path);
    match store.damage(snapshot) {
        None => Ok(Vec::new()),
        Some(Damage::Incomplete(names)) => Ok(names),
        Some(Damage::Missing) => {
            bail!(
                "the code that was saved in {path} is missing, so nothing was changed. {HOW_TO_FETCH}"
            )
        }
        Some(Damage::Mixed) => bail!(
            "Git has mixed the code of two computers in the snapshot {path}, so nothing was changed. \
             Choose one side with `git restore --source COMMIT {path}`"
        ),
    }
}
