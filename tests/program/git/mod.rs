//! Tests how backlings gets along with the learner's Git repository.

mod format_1;
mod ignored_copies;
mod stage_starts;
mod tracked_files;
mod two_computers;

use crate::support::git::{commit, git};
use crate::support::{TestProject, skip_without_git};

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
