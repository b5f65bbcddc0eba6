//! Finds out whether this machine has what an exercise [needs](backlings_course::Needs).

use std::sync::LazyLock;

use backlings_course::project::config::ProjectConfig;
use backlings_course::{Exercise, LabServer};

use crate::labs::find_server;
use crate::{EnvironmentError, Sources};

/// Returns the reason that an optional exercise can't run on this machine. A missing toolchain
/// isn't such a reason, because the learner is expected to install it: see [`crate::Judge::compiler`].
pub fn unavailable(exercise: &Exercise) -> Option<EnvironmentError> {
    unsupported(exercise).or_else(|| missing_server(exercise))
}

/// Returns the reason that `exercise` can't run, if a server that it needs isn't usable.
pub fn missing_server(exercise: &Exercise) -> Option<EnvironmentError> {
    let mut servers = exercise.needs().servers.iter();
    servers.find_map(|server| find_server(*server).err())
}

/// Returns the reason that `exercise` can't run, if it needs signals or Git and there are none.
pub(crate) fn unsupported(exercise: &Exercise) -> Option<EnvironmentError> {
    static HAS_GIT: LazyLock<bool> = LazyLock::new(|| which::which("git").is_ok());
    let needs = exercise.needs();
    if needs.signals && cfg!(windows) {
        return Some(EnvironmentError::new(
            "a project's tests send Unix signals, which Windows doesn't have",
            "Run backlings in WSL to do the project.",
        ));
    }
    (needs.git && !*HAS_GIT).then(|| {
        EnvironmentError::new(
            "a ticket's code is a Git repository, but `git` was not found on your PATH",
            "Install Git from https://git-scm.com/downloads, and try again.",
        )
    })
}

/// Returns the servers that an exercise's tests get. A project that has come to depend on a server
/// also gets it when the learner goes back to an earlier stage.
pub fn needed_servers(exercise: &Exercise, sources: &Sources) -> Vec<LabServer> {
    let config = ProjectConfig::among(&sources.files).ok();
    let own = config
        .filter(|_| exercise.edits_project())
        .map(|it| it.servers);
    LabServer::union(exercise.needs().servers, &own.unwrap_or_default())
}
