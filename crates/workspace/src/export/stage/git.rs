//! Runs Git for an export.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use anyhow::{Context as _, ensure};
use backlings_base::supervise;

/// Git in a working directory.
#[derive(Clone, Copy)]
pub(super) struct Git<'a>(pub(super) &'a Path);

impl Git<'_> {
    pub(super) fn command(self, args: &[&str]) -> Command {
        supervise::git::command(self.0, args)
    }

    pub(super) fn run(self, args: &[&str]) -> anyhow::Result<String> {
        output(&mut self.command(args))
    }

    /// Fails if Git is missing or hangs. Other commands have no timeout, because signing a commit
    /// may wait for a passphrase.
    pub(super) fn check(self) -> anyhow::Result<()> {
        checked_output(&mut self.command(&["--version"]), supervise::probe).map(drop)
    }

    /// Returns whether the directory is the top of a repository, a worktree or a submodule.
    pub(super) fn is_top_level(self) -> bool {
        self.0.join(".git").exists()
    }

    /// Returns whether the directory is the top of a repository that has a commit.
    pub(super) fn has_commits(self) -> anyhow::Result<bool> {
        // Without `--git-dir`, Git would pass over a damaged repository and use an enclosing one.
        let args = ["--git-dir=.git", "rev-list", "--all", "--max-count=1"];
        Ok(self.is_top_level() && !self.run(&args)?.is_empty())
    }

    /// Returns the directory that all worktrees of the enclosing repository share.
    pub(super) fn common_dir(self) -> Option<PathBuf> {
        let dir = self.run(&["rev-parse", "--git-common-dir"]).ok()?;
        self.0.join(dir).canonicalize().ok()
    }

    /// Creates the directory and a repository in it, unless there is one.
    pub(super) fn init(self, options: &[&str]) -> anyhow::Result<()> {
        if !self.is_top_level() {
            std::fs::create_dir_all(self.0)
                .map_err(|error| crate::export::cannot_create(self.0, &error))?;
            self.run(&[&["init", "--initial-branch=main"], options].concat())?;
        }
        Ok(())
    }
}

/// Runs a Git command that must succeed, and returns what it printed.
pub(super) fn output(command: &mut Command) -> anyhow::Result<String> {
    checked_output(command, supervise::output)
}

fn checked_output(
    command: &mut Command,
    run: fn(&mut Command) -> io::Result<Output>,
) -> anyhow::Result<String> {
    let output =
        run(command).context("cannot run git; install Git, or export without `--history`")?;
    ensure!(
        output.status.success(),
        "git failed in {}: {}; fix that, or export without `--history`",
        command
            .get_current_dir()
            .unwrap_or(Path::new("."))
            .display(),
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8_lossy(&output.stdout).trim_end().into())
}
