//! Copies the repository of a project that has its own.

use std::collections::{BTreeSet, HashSet};

use backlings_base::text::first_few;
use backlings_judge::{ProjectListing, ProjectTree, editor_files};

use super::git::{Git, output};

/// The branch that the copy of a detached `HEAD` gets, because only a branch can be pushed.
const DETACHED: &str = "refs/heads/backlings-export";

/// This keeps a command line within the limits of every system.
const FILES_PER_COMMAND: usize = 100;

/// Returns whether the project has commits in a repository that isn't also the workspace's.
pub(super) fn exists(project: Git<'_>, workspace: Git<'_>) -> anyhow::Result<bool> {
    Ok(project.has_commits()? && project.common_dir() != workspace.common_dir())
}

/// Copies the branches and tags, but no settings, hooks or stashes. Returns sentences about the
/// result. The files of `current` must be there already.
pub(super) fn copy(
    listing: &ProjectListing,
    export: Git<'_>,
    current: &ProjectTree,
) -> anyhow::Result<Vec<String>> {
    fetch_into(export, Git(&listing.root))?;

    let index = export.run(&["ls-files", "-z"])?;
    let (editor_names, mut missing_names): (Vec<&str>, Vec<&str>) = index
        .split_terminator('\0')
        .partition(|name| editor_files::contains(&listing.root, name));

    // A committed file that is ignored or too large for an export would look deleted.
    let exported_names: HashSet<&str> = current.names().map(String::as_str).collect();
    missing_names
        .retain(|name| !exported_names.contains(name) && listing.root.join(name).is_file());
    for names in missing_names.chunks(FILES_PER_COMMAND) {
        let mut checkout = export.command(&["checkout-index", "--force", "--"]);
        output(checkout.args(names))?;
    }

    let mut notes = vec![
        "It has the branches and tags of your project's own repository. No commit was added, so \
         check `git status` there."
            .to_string(),
    ];
    if !editor_names.is_empty() {
        notes.push(format!(
            "The course's editor files were left out, so commit their deletion before you \
             publish: {}",
            editor_names.join(", ")
        ));
    }

    let mut ignored_names = committed_files(export)?;
    ignored_names.retain(|name| listing.rules.ignores(name));
    if !ignored_names.is_empty() {
        notes.push(format!(
            "Your commits contain files that are now ignored, so check them for secrets before you \
             publish: {}",
            first_few(&ignored_names)
        ));
    }
    Ok(notes)
}

/// Creates a repository with the project's branches, tags and `HEAD`.
fn fetch_into(export: Git<'_>, project: Git<'_>) -> anyhow::Result<()> {
    let format = project.run(&["rev-parse", "--show-object-format"])?;
    let branch = project.run(&["symbolic-ref", "HEAD"]).ok();
    export.init(&["--object-format", &format])?;

    let mut fetch = export.command(&[
        "fetch",
        "--update-head-ok",
        "--update-shallow",
        "--no-recurse-submodules",
    ]);
    fetch.arg(std::path::absolute(project.0)?);
    fetch.args(["refs/heads/*:refs/heads/*", "refs/tags/*:refs/tags/*"]);
    if branch.is_none() {
        fetch.arg(format!("HEAD:{DETACHED}"));
    }
    output(&mut fetch)?;

    let branch = branch.as_deref().unwrap_or(DETACHED);
    export.run(&["symbolic-ref", "HEAD", branch])?;
    export.run(&["reset", "--quiet"])?;
    Ok(())
}

/// Returns the sorted names of the files in any commit.
fn committed_files(git: Git<'_>) -> anyhow::Result<Vec<String>> {
    let log = git.run(&[
        "log",
        "--all",
        "--root",
        "--no-show-signature",
        "--format=",
        "--name-only",
        "-z",
    ])?;
    let names: BTreeSet<&str> = log.split_terminator('\0').collect();
    Ok(names.into_iter().map(String::from).collect())
}
