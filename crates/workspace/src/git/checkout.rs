//! Tells the files that Git has checked out from those that the learner has saved.

use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{fs, thread};

use backlings_base::fs_util::modified;
use backlings_base::logging::LogError;
use backlings_base::supervise::git;
use backlings_course::File;

use super::repository::top_level;
use crate::Workspace;

/// An older lock belongs to a Git that has crashed, or that is waiting for an editor.
const MAX_LOCK_AGE: Duration = Duration::from_secs(2);
const POLL_INTERVAL: Duration = Duration::from_millis(25);

/// Returns whether none of the `files` in `dir` has been saved since Git last wrote its index, as it
/// does at the end of a checkout, a stash or a merge. This runs on every save, so it starts no process.
pub(crate) fn wrote_last(workspace: &Workspace, dir: &Path, files: &[File]) -> bool {
    git_dir(workspace).is_some_and(|git_dir| wrote_last_in(&git_dir, dir, files))
}

/// Like [`wrote_last`], for a repository other than the workspace's.
pub(crate) fn wrote_last_in(git_dir: &Path, dir: &Path, files: &[File]) -> bool {
    wait_for_git(git_dir);
    let Some(indexed) = modified(&git_dir.join("index")) else {
        return false;
    };

    let is_older = |file: &File| modified(&dir.join(&file.name)).is_some_and(|it| it <= indexed);
    files.iter().all(is_older)
}

/// Returns whether the learner is looking at an old commit, or has stashed changes to the current one.
/// Changing a tracked file now could keep Git from bringing their work back.
pub fn is_work_set_aside(workspace: &Workspace) -> bool {
    // Jujutsu's `HEAD` is always detached, and changes never get in its way.
    if top_level(workspace.root()).is_none_or(|top| top.join(".jj").exists()) {
        return false;
    }

    let resolve = |revision: &[&str]| {
        let args = [&["rev-parse", "--quiet", "--verify"], revision].concat();
        git::ask(workspace.root(), &args).log_error("resolving a revision")?
    };
    let stashed_on = resolve(&["refs/stash^"]);
    if stashed_on.is_some() && stashed_on == resolve(&["HEAD"]) {
        return true;
    }

    let branch = resolve(&["--symbolic-full-name", "HEAD"]);
    branch.is_some_and(|name| name.trim_ascii() == b"HEAD")
}

/// Waits for a running checkout, because watch mode can notice its first file before it has finished.
fn wait_for_git(git_dir: &Path) {
    let is_held = |lock: &str| {
        let age = modified(&git_dir.join(lock)).and_then(|time| time.elapsed().ok());
        age.is_some_and(|age| age < MAX_LOCK_AGE)
    };

    let start = Instant::now();
    while (is_held("index.lock") || is_held("HEAD.lock")) && start.elapsed() < MAX_LOCK_AGE {
        thread::sleep(POLL_INTERVAL);
    }
}

/// In a linked worktree or a submodule, `.git` is a file that names the directory.
pub(super) fn git_dir(workspace: &Workspace) -> Option<PathBuf> {
    let top = top_level(workspace.root())?;
    let path = top.join(".git");
    if path.is_dir() {
        return Some(path);
    }

    let text = fs::read_to_string(path).log_error("reading .git")?;
    Some(top.join(text.strip_prefix("gitdir:")?.trim()))
}
