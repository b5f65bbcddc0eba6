//! Finds out whether this machine has what an exercise [needs](backlings_course::Needs).

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::LazyLock;

use backlings_course::project::config::ProjectConfig;
use backlings_course::{Exercise, LabServer, Utility};

use super::{containers, find_server};
use crate::external::inventory;
use crate::{EnvironmentError, Sources};

/// Returns the reason that an optional exercise can't run on this machine. A missing toolchain
/// isn't such a reason, because the learner is expected to install it: see [`crate::Judge::compiler`].
pub fn unavailable(exercise: &Exercise) -> Option<EnvironmentError> {
    unsupported(exercise).or_else(|| missing_software(exercise))
}

/// Returns the reason that `exercise` can't run, if it needs a server or a program that isn't usable.
pub fn missing_software(exercise: &Exercise) -> Option<EnvironmentError> {
    let mut missing = missing_products(exercise);
    let (first, mut error) = missing.next()?;

    let others: BTreeSet<_> = missing
        .map(|(name, _)| name)
        .filter(|name| *name != first)
        .collect();
    if !others.is_empty() {
        let others: Vec<_> = others.into_iter().collect();
        error.help += &format!(" You also need {}.", others.join(" and "));
    }
    Some(error)
}

/// Returns the name of each server or program to install for `exercise`, and what is wrong with it.
pub fn missing_products(
    exercise: &Exercise,
) -> impl Iterator<Item = (&'static str, EnvironmentError)> {
    let needs = exercise.needs();
    let servers = needs.servers.iter();
    let servers = servers.filter_map(|it| Some((it.product(), server_problem(*it)?)));
    // Installing a program doesn't help if the tests can't run on this system.
    let programs = (needs.programs.iter()).filter(move |_| cfg!(unix) || !needs.signals);
    let programs = programs.filter_map(|it| Some((it.name(), program_problem(*it)?)));
    let runtime = if cfg!(unix) { needs.runtime } else { None };
    let engines = runtime.into_iter().flat_map(containers::missing_products);

    servers.chain(programs).chain(engines)
}

fn server_problem(server: LabServer) -> Option<EnvironmentError> {
    inventory::problem(server.product(), || find_server(server))
}

fn program_problem(program: Utility) -> Option<EnvironmentError> {
    inventory::problem(program.name(), || find_program(program))
}

/// Looks for a program on the `PATH`.
///
/// # Errors
/// Fails with installation instructions if it isn't there.
pub fn find_program(program: Utility) -> Result<PathBuf, EnvironmentError> {
    let name = program.name();
    which::which(name).map_err(|_| {
        let help = match program {
            Utility::Ps => {
                "Install it with `apt install procps` or `dnf install procps-ng`.".into()
            }
            _ => format!("Install it with `apt install {name}` or `brew install {name}`."),
        };
        EnvironmentError::new(format!("`{name}` was not found on your PATH"), help)
    })
}

/// Returns the reason that `exercise` can't run, if it needs signals, a program or Git that this
/// machine doesn't have.
pub(crate) fn unsupported(exercise: &Exercise) -> Option<EnvironmentError> {
    static HAS_GIT: LazyLock<bool> = LazyLock::new(|| which::which("git").is_ok());
    let needs = exercise.needs();
    if needs.signals && cfg!(windows) {
        return Some(EnvironmentError::new(
            "the tests send Unix signals, which Windows doesn't have",
            "Run backlings in WSL to do the projects and the shell exercises.",
        ));
    }
    if let Some(error) = needs.programs.iter().find_map(|it| program_problem(*it)) {
        return Some(error);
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
    let own = match ProjectConfig::among(&sources.files) {
        Ok(config) if exercise.edits_project() => config.servers,
        _ => Vec::new(),
    };
    LabServer::union(exercise.needs().servers, &own)
}
