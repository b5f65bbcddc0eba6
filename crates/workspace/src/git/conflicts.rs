//! Reads the two sides of a merge, a rebase or a cherry-pick that has stopped at a conflict.

use std::collections::HashSet;

use anyhow::Context as _;
use backlings_base::supervise::git;
use backlings_progress::is_conflict_marker;

use super::checkout::git_dir;
use crate::Workspace;
use crate::files::Contents;

/// The reference to the other commit, and the command that finishes each kind of operation.
const OPERATIONS: [(&str, &str); 3] = [
    ("MERGE_HEAD", "git commit"),
    ("REBASE_HEAD", "git rebase --continue"),
    ("CHERRY_PICK_HEAD", "git cherry-pick --continue"),
];

/// The conflicts of the operation that is in progress.
pub(crate) struct Conflicts<'a> {
    /// The files that still have conflict markers, relative to the workspace root.
    pub(crate) paths: Vec<String>,
    pub(crate) sides: [Side<'a>; 2],
    /// The command that finishes the operation.
    pub(crate) next_command: &'static str,
}

/// One of the two commits that are being combined.
pub(crate) struct Side<'a> {
    workspace: &'a Workspace,
    commit: &'static str,
}

impl<'a> Conflicts<'a> {
    /// Returns `None`, without starting a process, unless an operation is in progress.
    pub(crate) fn find(workspace: &'a Workspace) -> anyhow::Result<Option<Self>> {
        let Some(git_dir) = git_dir(workspace) else {
            return Ok(None);
        };
        let is_in_progress = |(reference, _): &(&str, &str)| git_dir.join(reference).exists();
        let Some((other_commit, next_command)) = OPERATIONS.into_iter().find(is_in_progress) else {
            return Ok(None);
        };

        let mut paths = Vec::new();
        for entry in list(workspace, &["ls-files", "-z", "--unmerged"])? {
            // The path follows the mode, the object and the stage, and is listed once for each stage.
            paths.extend(entry.split_once('\t').map(|(_, path)| path.to_string()));
        }
        paths.dedup();
        paths.retain(|path| has_markers(&Contents::of(&workspace.root().join(path))));

        Ok(Some(Self {
            paths,
            sides: ["HEAD", other_commit].map(|commit| Side { workspace, commit }),
            next_command,
        }))
    }

    /// Returns whether every line of a file is a conflict marker or comes from one of the sides, so that
    /// replacing the file loses nothing.
    pub(crate) fn is_as_merged(&self, path: &str, file: &Contents) -> bool {
        let versions = Vec::from_iter(self.sides.iter().filter_map(|side| side.read(path)));
        let known: HashSet<&[u8]> = versions.iter().flat_map(|it| lines(it)).collect();

        let is_known = |line: &[u8]| known.contains(line) || is_conflict_marker(line);
        file.bytes().is_some_and(|bytes| lines(bytes).all(is_known))
    }
}

impl Side<'_> {
    /// Returns a file as Git would check it out, or `None` if this side doesn't have it.
    pub(crate) fn read(&self, path: &str) -> Option<Vec<u8>> {
        let object = format!("{}:./{path}", self.commit);
        git::ask(self.workspace.root(), &["cat-file", "--filters", &object]).ok()?
    }

    /// Returns the paths of the files in a directory, relative to the workspace root.
    pub(crate) fn list(&self, dir: &str) -> anyhow::Result<Vec<String>> {
        let args = ["ls-tree", "-r", "-z", "--name-only", self.commit, "--", dir];
        list(self.workspace, &args)
    }
}

fn list(workspace: &Workspace, args: &[&str]) -> anyhow::Result<Vec<String>> {
    let output = git::ask(workspace.root(), args)?.context("git failed")?;
    let text = String::from_utf8_lossy(&output);
    Ok(text.split_terminator('\0').map(String::from).collect())
}

fn has_markers(file: &Contents) -> bool {
    let is_opening = |line: &[u8]| line.starts_with(b"<") && is_conflict_marker(line);
    file.bytes()
        .is_some_and(|bytes| lines(bytes).any(is_opening))
}

fn lines(bytes: &[u8]) -> impl Iterator<Item = &[u8]> {
    bytes
        .split(|byte| *byte == b'\n')
        .map(<[u8]>::trim_ascii_end)
}
