//! Carries the snapshots and the stages' starts through Git.
//!
//! Git ignores their plain directories, because it would take a copy for a renamed file and merge edits
//! into it, and because the learner's ignore rules don't apply there. It tracks `.backlings/packed`
//! instead, which has a manifest for each copy and an object for each version of a file.

mod copies;
mod format;
mod objects;
mod plain;
mod publish;
mod reconcile;
mod stamp;

use std::path::PathBuf;

use backlings_base::fs_util::{read_cache, replace, write_cache};
use backlings_course::Course;
use backlings_judge::gitignore::GITIGNORE;
use backlings_progress::{RealDisk, Store};
use serde::{Deserialize, Serialize};

use super::checkout::git_dir;
use super::sharing::Sharing;
use crate::Workspace;
use crate::files::Contents;
use copies::{ATTEMPTS, Copies, STARTS};

pub use format::{Manifest, OBJECTS, PACKED, decompress};

pub(crate) use format::{is_safe_name, read_json, write_json};
pub(crate) use stamp::Stamp;

/// The file ignores itself too, so it applies whichever commit is checked out.
const IGNORE_ALL: &str = "# Git carries these in ../packed.\n*\n";

const CACHE_FILE: &str = "packed.json";

/// What the last run depended on. There is nothing to do until one of these files changes.
#[derive(Serialize, Deserialize)]
struct Inputs {
    root: PathBuf,
    index: Stamp,
    paths: Vec<PathBuf>,
    stamp: Stamp,
}

/// Packs the new copies, and unpacks those that Git has brought.
pub(crate) fn sync_copies(
    workspace: &Workspace,
    course: &Course,
    store: &Store,
) -> anyhow::Result<()> {
    let root = workspace.root();
    let state = workspace.state();
    if !workspace.starts_dir().exists() {
        reconcile::forget(workspace);
    }
    for dir in [ATTEMPTS, STARTS] {
        let path = state.join(dir).join(GITIGNORE);
        if !Contents::of(&path).is(IGNORE_ALL.as_bytes()) {
            replace(&path, IGNORE_ALL)?;
        }
    }

    // Git doesn't take our lock, but it writes its index last.
    let index = Stamp::of(git_dir(workspace).map(|dir| dir.join("index")));
    let cache_file = workspace.cache_dir().join(CACHE_FILE);
    if let Some(last) = read_cache::<Inputs>(&cache_file)
        && last.root == root
        && last.index == index
        && last.stamp == Stamp::of(&last.paths)
    {
        return Ok(());
    }

    let _lock = workspace.state_dir().lock()?;
    workspace.state_paths().create_local_dir(&RealDisk)?;
    let reconciled = reconcile::reconcile(workspace, course, store)?;

    let mut sharing = Sharing::of(workspace, course);
    publish::publish(workspace, course, &reconciled.manifests, &mut sharing)?;
    if let Some(error) = reconciled.error {
        return Err(error);
    }

    let packed = state.join(PACKED);
    let mut paths = [&state, &packed]
        .map(|dir| Copies::list(dir).listed)
        .concat();
    paths.push(packed.join(OBJECTS));
    paths.extend(sharing.consulted());
    paths.extend(reconciled.consulted);

    let inputs = Inputs {
        root: root.into(),
        index,
        stamp: Stamp::of(&paths),
        paths,
    };
    write_cache(&cache_file, &inputs);
    Ok(())
}
