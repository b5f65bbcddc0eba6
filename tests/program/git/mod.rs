//! Tests how backlings gets along with the learner's Git repository.

mod clones;
mod format_1;
mod ignored_copies;
mod stage_starts;
mod tickets;
mod tracked_files;
mod two_computers;

use std::path::{Path, PathBuf};

use crate::support::git::{commit, git};
use crate::support::{TestProject, one_line, skip_without_git};

/// Returns a workspace with a project and a first commit, or `None` if the test has to be skipped.
fn committed_project() -> Option<TestProject> {
    if skip_without_git() {
        return None;
    }

    let project = TestProject::with_script_project();
    git(&project.workspace(), "init --quiet --initial-branch=main");
    commit(&project.workspace());
    Some(project)
}

/// Commits the workspace, and clones it to `laptop` next to it.
fn clone_to_laptop(project: &TestProject) -> PathBuf {
    commit(&project.workspace());
    git(project.path(), "clone --quiet workspace laptop");
    project.path().join("laptop")
}

/// Runs a command, whose arguments are separated by spaces, in another copy of the workspace.
#[track_caller]
fn run_in(project: &TestProject, dir: &Path, command: &str) -> String {
    let mut args = vec!["-C", dir.to_str().unwrap()];
    args.extend(command.split(' '));
    one_line(&project.succeed(&args))
}
