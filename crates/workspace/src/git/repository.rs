//! Gives a workspace its own Git repository, unless another one already holds its files.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use backlings_base::fs_util::save;
use backlings_base::logging::LogError;
use backlings_base::paths::resolved;
use backlings_base::supervise::{self, git};
use backlings_progress::RealDisk;

use crate::Workspace;

const FIRST_COMMIT_MESSAGE: &str = "Add the backlings workspace";

/// Which repository is responsible for a workspace's files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Tracking {
    NoRepository,
    Own,
    /// A repository above the workspace, which can commit its files.
    Enclosing,
    /// A repository above the workspace, where `git clean -x` would delete all of its files.
    Ignored,
}

/// The result of [`make_first_commit`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FirstCommit {
    Made,
    /// The learner hasn't configured a name and an email address.
    NoIdentity,
    /// The learner signs their commits, which may ask for a passphrase or a security key.
    NeedsSignature,
    /// Git failed with this message.
    Failed(String),
}

/// Gives a new workspace its own repository unless another one can commit its files, and returns
/// whether it did.
pub(crate) fn create_repository_if_needed(workspace: &Workspace) -> anyhow::Result<bool> {
    match tracking(workspace)? {
        Tracking::NoRepository | Tracking::Ignored => create_repository(workspace).map(|()| true),
        Tracking::Own | Tracking::Enclosing => Ok(false),
    }
}

/// Returns whether the enclosing repository ignores the workspace, and the learner has yet to
/// say whether it should have its own.
pub fn should_offer_repository(workspace: &Workspace) -> bool {
    if repository_choice_file(workspace).exists() {
        return false;
    }
    if tracking(workspace).log_error("finding the repository") != Some(Tracking::Ignored) {
        return false;
    }

    // A read-only workspace could neither get a repository nor remember the answer.
    !workspace.is_read_only()
}

/// Records that the learner has decided about a repository, so that none is offered again.
pub fn record_repository_choice(workspace: &Workspace) -> anyhow::Result<()> {
    // The choice only applies to this copy of the workspace.
    let paths = workspace.state_paths();
    paths
        .create_local_dir(&RealDisk)
        .with_context(|| format!("cannot write {}", paths.local.display()))?;

    save(&repository_choice_file(workspace), "")
}

fn repository_choice_file(workspace: &Workspace) -> PathBuf {
    workspace.state_paths().local.join("no-git-offer")
}

/// Runs `git init`, and removes what it has left behind if it fails.
pub fn create_repository(workspace: &Workspace) -> anyhow::Result<()> {
    let git_dir = workspace.root().join(".git");
    let is_new = git_dir.symlink_metadata().is_err();

    let result = run_init(workspace);
    if result.is_err() && is_new && git_dir.exists() {
        fs::remove_dir_all(&git_dir).log_error("removing the incomplete repository");
    }
    result
}

fn run_init(workspace: &Workspace) -> anyhow::Result<()> {
    // Unlike `git::run`, this leaves it to Git to detect what the file system supports.
    let output = supervise::probe(&mut git::command(workspace.root(), &["init", "--quiet"]))
        .context("cannot run git; is it installed?")?;
    anyhow::ensure!(
        output.status.success(),
        "git failed: {}",
        String::from_utf8_lossy(&output.stderr).trim()
    );

    Ok(())
}

/// Commits everything to a repository that has just been created. This runs no hooks or editor,
/// and never lets Git guess an identity.
pub fn make_first_commit(workspace: &Workspace) -> FirstCommit {
    let run = |args: &[&str]| git::run(workspace.root(), args);

    // Otherwise, any failure of Git would look like a missing identity.
    if let Err(error) = run(&["rev-parse", "--git-dir"]) {
        return FirstCommit::Failed(format!("{error:#}"));
    }

    let identities = ["GIT_AUTHOR_IDENT", "GIT_COMMITTER_IDENT"];
    if identities.iter().any(|it| run(&["var", it]).is_err()) {
        return FirstCommit::NoIdentity;
    }

    let signing = run(&["config", "--bool", "commit.gpgSign"]).unwrap_or_default();
    if signing.trim_ascii() == b"true" {
        return FirstCommit::NeedsSignature;
    }

    let committed = run(&["add", "--all"])
        .and_then(|_| run(&["commit", "--quiet", "--message", FIRST_COMMIT_MESSAGE]));
    match committed {
        Ok(_) => FirstCommit::Made,
        Err(error) => {
            // A new repository has no index, so this only unstages what was just added.
            fs::remove_file(workspace.root().join(".git/index")).log_error("unstaging the files");
            FirstCommit::Failed(format!("{error:#}"))
        }
    }
}

/// Returns the top-level directory of the repository that `dir` is in.
pub(super) fn top_level(dir: &Path) -> Option<PathBuf> {
    let real = resolved(dir).next().unwrap_or(dir.into());
    real.ancestors().find(|it| is_top_level(it)).map(Into::into)
}

/// A failed `git init` leaves a directory without `objects`, which Git doesn't recognize either.
fn is_top_level(dir: &Path) -> bool {
    dir.join(".git/objects").is_dir() || dir.join(".git").is_file()
}

fn tracking(workspace: &Workspace) -> anyhow::Result<Tracking> {
    Ok(if is_top_level(workspace.root()) {
        Tracking::Own
    } else if top_level(workspace.root()).is_none() {
        Tracking::NoRepository
    } else if is_ignored(workspace)? {
        Tracking::Ignored
    } else {
        Tracking::Enclosing
    })
}

/// Returns whether the enclosing repository has none of the workspace's files, and would add none.
fn is_ignored(workspace: &Workspace) -> anyhow::Result<bool> {
    let ask = |args: &[&str]| git::ask(workspace.root(), args);

    // Checking one file first saves listing thousands in a workspace that is tracked.
    let progress = workspace.relative_path(&workspace.state_paths().progress);
    if ask(&["check-ignore", "--quiet", &progress])?.is_none() {
        return Ok(false);
    }

    let visible = ask(&["ls-files", "--cached", "--others", "--exclude-standard"])?;
    Ok(visible.context("`git ls-files` failed")?.is_empty())
}
