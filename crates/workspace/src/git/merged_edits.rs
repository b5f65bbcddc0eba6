//! Finds the edits that Git has merged into snapshots.
//!
//! A command that removes a file also adds a copy of it to a snapshot, and Git takes that for a rename. It
//! then applies another branch's edit to the copy, without a conflict. backlings never changes a snapshot,
//! so any file of which Git knows an earlier version has such an edit.

use std::collections::{BTreeMap, BTreeSet};
use std::time::SystemTime;

use anyhow::Context as _;
use backlings_base::fs_util::{modified, read_cache, write_cache};
use backlings_base::logging::LogError;
use backlings_base::supervise::git;
use backlings_course::{ContentHash, Course};
use backlings_progress::Snapshot;
use serde::{Deserialize, Serialize};

use super::checkout::git_dir;
use super::copies::{ATTEMPTS, Copies};
use crate::Workspace;
use crate::files::Contents;

const CACHE: &str = ".backlings/cache/merged-edits.json";

/// This bounds the search in a large repository. Git's reflog goes back as far by default.
const SINCE: &str = "--since=90.days";

/// A file that has changed in a snapshot. The paths are relative to the workspace's root.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MergedEdit {
    /// The snapshot's directory.
    pub(crate) snapshot: String,
    /// The file in the snapshot.
    pub(crate) path: String,
    /// The file that the learner edited.
    pub(crate) original: String,
    /// Identifies the contents, so that a second edit of the same file is news.
    hash: String,
    /// Whether the learner no longer needs to be told.
    pub(crate) is_dismissed: bool,
}

/// The result of a search, which holds until Git writes its index.
#[derive(Default, Serialize, Deserialize)]
struct Search {
    index_time: Option<SystemTime>,
    edits: Vec<MergedEdit>,
}

/// Returns the merged edits. This only runs Git if its index has changed since the last call.
pub(crate) fn merged_edits(workspace: &Workspace, course: &Course) -> Vec<MergedEdit> {
    let Some(index_time) = git_dir(workspace).and_then(|dir| modified(&dir.join("index"))) else {
        return Vec::new();
    };
    if !workspace.root().join(ATTEMPTS).exists() {
        return Vec::new();
    }

    let cache = workspace.root().join(CACHE);
    let known: Search = read_cache(&cache).unwrap_or_default();
    if known.index_time == Some(index_time) {
        return known.edits;
    }

    let changed = changed_files(workspace).log_error("looking for changed snapshots");
    let mut edits = match changed {
        Some(paths) => describe(workspace, course, &paths),
        None => known.edits.clone(),
    };
    for edit in &mut edits {
        let is_same = |old: &&MergedEdit| old.path == edit.path && old.hash == edit.hash;
        edit.is_dismissed = known.edits.iter().filter(is_same).any(|it| it.is_dismissed);
    }

    let search = Search {
        index_time: Some(index_time),
        edits,
    };
    write_cache(&cache, &search);
    search.edits
}

/// Remembers on this computer that the learner knows about these edits.
pub(crate) fn dismiss_merged_edits(workspace: &Workspace, dismissed: &[MergedEdit]) {
    if dismissed.is_empty() {
        return;
    }

    let cache = workspace.root().join(CACHE);
    let mut search: Search = read_cache(&cache).unwrap_or_default();
    for edit in &mut search.edits {
        edit.is_dismissed |= dismissed.iter().any(|it| it.path == edit.path);
    }
    write_cache(&cache, &search);
}

fn describe(workspace: &Workspace, course: &Course, paths: &BTreeSet<String>) -> Vec<MergedEdit> {
    if paths.is_empty() {
        return Vec::new();
    }

    let mut edits = Vec::new();
    for saved in Copies::list(workspace, course).saved_dirs {
        for path in paths {
            if let Some(name) = path.strip_prefix(&saved.path)
                && !Snapshot::reserves(name)
                && let Some(bytes) = Contents::of(&workspace.root().join(path)).bytes()
            {
                edits.push(MergedEdit {
                    snapshot: saved.path.trim_end_matches('/').into(),
                    path: path.clone(),
                    original: format!("{}{name}", saved.original),
                    hash: ContentHash::of([("", bytes)]).to_string(),
                    is_dismissed: false,
                });
            }
        }
    }
    edits
}

/// Returns the snapshots' files that aren't the first version that Git has seen of them.
fn changed_files(workspace: &Workspace) -> anyhow::Result<BTreeSet<String>> {
    let ask = |args: &[&str]| -> anyhow::Result<String> {
        let args = [args, &["-z", "--", ATTEMPTS]].concat();
        let output = git::ask(workspace.root(), &args)?.context("git failed")?;
        Ok(String::from_utf8_lossy(&output).into_owned())
    };

    let staged = ask(&["ls-files", "--stage"])?;
    if staged.is_empty() {
        return Ok(BTreeSet::new());
    }

    // `git stash pop` leaves its merge uncommitted.
    let unstaged = ask(&["ls-files", "--modified"])?;
    let unstaged: BTreeSet<&str> = unstaged.split_terminator('\0').collect();

    // After a rebase, only the reflog has the commit that added the original.
    let log = ask(&[
        "log",
        "--all",
        "--reflog",
        SINCE,
        "--full-history",
        "-m",
        "--root",
        "--raw",
        "--relative",
        "--no-renames",
        "--no-abbrev",
        "--no-show-signature",
        "--format=%ct",
    ])?;
    let versions = versions_in(&log);

    let mut changed = BTreeSet::new();
    for entry in staged.split_terminator('\0') {
        // An entry is "MODE BLOB STAGE<tab>PATH". Only a conflict, which Git reports, has another stage than 0.
        let Some((fields, path)) = entry.split_once('\t') else {
            continue;
        };
        let [_, blob, "0"] = Vec::from_iter(fields.split(' '))[..] else {
            continue;
        };

        let is_later_version = versions
            .get(path)
            .is_some_and(|it| has_earlier_version(it, blob));
        if is_later_version || unstaged.contains(path) {
            changed.insert(path.into());
        }
    }
    Ok(changed)
}

/// Maps each blob of a file to the time at which it was first committed.
type Versions<'a> = BTreeMap<&'a str, i64>;

/// Reads the versions of each file from the output of `git log --raw -z --format=%ct`.
fn versions_in(log: &str) -> BTreeMap<&str, Versions<'_>> {
    let mut files: BTreeMap<&str, Versions<'_>> = BTreeMap::new();
    let mut commit_time = 0;

    let mut fields = log.split('\0');
    while let Some(field) = fields.next() {
        // A change is ":OLD_MODE NEW_MODE OLD_BLOB NEW_BLOB STATUS", and the next field is its path.
        let words: Vec<&str> = field.split_whitespace().collect();
        let [_, _, old, new, status] = words[..] else {
            commit_time = field.trim().parse().unwrap_or(commit_time);
            continue;
        };
        let versions = files.entry(fields.next().unwrap_or_default()).or_default();

        if status == "M" && old != new {
            versions.insert(old, i64::MIN);
        }
        if status != "D" {
            let first_time = versions.entry(new).or_insert(commit_time);
            *first_time = commit_time.min(*first_time);
        }
    }
    files
}

/// A later version doesn't count, because it is on a branch that hasn't been merged yet.
fn has_earlier_version(versions: &Versions<'_>, current: &str) -> bool {
    let current_time = versions.get(current).copied().unwrap_or(i64::MAX);
    versions
        .iter()
        .any(|(blob, time)| *blob != current && *time <= current_time)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns whether `current` is an edit, given commits of a time and a change to one file.
    fn is_edit(commits: &[(i64, &str)], current: &str) -> bool {
        let log: String = commits
            .iter()
            .map(|(time, change)| format!("{time}\0\n:100644 100644 {change}\0my file.py\0"))
            .collect();
        has_earlier_version(&versions_in(&log)["my file.py"], current)
    }

    #[test]
    fn a_file_that_was_only_added_is_not_an_edit() {
        assert!(!is_edit(&[(20, "0 saved A"), (10, "0 saved A")], "saved"));
    }

    #[test]
    fn a_merge_or_a_rebase_that_changes_a_file_is_an_edit() {
        assert!(is_edit(&[(20, "saved edited M")], "edited"));
        assert!(is_edit(&[(10, "0 edited A"), (10, "0 saved A")], "edited"));
        assert!(is_edit(&[(10, "0 saved A")], "uncommitted"));
    }

    #[test]
    fn an_edit_that_is_only_on_another_branch_does_not_count() {
        assert!(!is_edit(
            &[(20, "saved edited M"), (10, "0 saved A")],
            "saved"
        ));
        assert!(!is_edit(&[(20, "0 edited A"), (10, "0 saved A")], "saved"));
    }
}
