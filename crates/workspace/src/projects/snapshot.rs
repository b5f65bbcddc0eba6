//! Converts between a project and the contents of a snapshot.

use std::path::Path;

use backlings_base::logging::LogError;
use backlings_base::text::first_few;
use backlings_course::File;
use backlings_judge::{PROJECT_STAGING, ProjectTree};
use backlings_progress::{Damage, Snapshot, SnapshotContents, StateError, Store};

/// Returns what to save. A file whose name the snapshot reserves goes into a directory that is never
/// part of a project.
pub(crate) fn snapshot_contents(tree: &ProjectTree) -> SnapshotContents<'_> {
    let files = tree.files.iter().map(|File { name, bytes }| {
        if Snapshot::reserves(name) {
            (format!("{PROJECT_STAGING}/{name}"), bytes.as_slice())
        } else {
            (name.clone(), bytes.as_slice())
        }
    });
    SnapshotContents {
        files: files.collect(),
        attributes: tree.attributes.clone(),
    }
}

pub(crate) fn load_tree(snapshot: &Snapshot, store: &Store) -> Result<ProjectTree, StateError> {
    let prefix = format!("{PROJECT_STAGING}/");
    let files = store.load(snapshot)?.into_iter().map(|(name, bytes)| File {
        name: name.strip_prefix(&prefix).unwrap_or(&name).into(),
        bytes,
    });
    Ok(ProjectTree::new(
        files.collect(),
        store.load_attributes(snapshot)?,
    ))
}

/// Loads a snapshot that is to replace the project in `dir`.
pub(crate) fn load_to_restore(
    snapshot: &Snapshot,
    dir: &Path,
    store: &Store,
) -> Result<ProjectTree, StateError> {
    let tree = load_tree(snapshot, store)?;
    Ok(match store.damage(snapshot) {
        Some(Damage::Incomplete(missing)) => keep_current(tree, &missing, dir),
        _ => tree,
    })
}

/// Adds the files in `dir` whose copies are `missing` from `tree`, so that restoring it leaves them alone.
pub(super) fn keep_current(mut tree: ProjectTree, missing: &[String], dir: &Path) -> ProjectTree {
    // An unreadable project isn't replaced either.
    let current = ProjectTree::read(dir).log_error("reading the project");
    let mut current = current.unwrap_or_default();
    current.retain(|name| missing.iter().any(|it| it == name));

    for name in missing {
        tree.attributes.modes.remove(name);
        if let Some(mode) = current.attributes.modes.get(name) {
            tree.attributes.modes.insert(name.clone(), *mode);
        }
    }
    tree.attributes.links.extend(current.attributes.links);
    ProjectTree::new([tree.files, current.files].concat(), tree.attributes)
}

/// Explains why these files weren't restored.
pub(crate) fn left_behind_remark(missing: &[String]) -> String {
    format!(
        "The saved copy of {} isn't on this computer, so that was neither restored nor deleted. A \
         copy stays on the computer that saved it until you commit the file there.",
        first_few(missing)
    )
}
