//! Finds the programs of the stages that run in a real container or cluster. `ops` runs those stages.

use backlings_course::{LabServer, Runtime};

use super::installation::{find_program, search};
use super::kubernetes::KUBECTL;
use crate::EnvironmentError;
use crate::external::inventory;
use crate::external::tool::{Program, Tool, Version, tool};

/// The name under which either engine is reported, also in the JSON of `doctor`.
pub const ENGINE: &str = "docker or podman";

const INSTALL_ENGINE: &str =
    "Install one with `apt install podman`, or install Docker Desktop on macOS.";

/// The minimum also rules out a `docker` command that is really Podman.
pub const DOCKER: Tool = Tool {
    install: INSTALL_ENGINE,
    ..tool(&["docker"], Version(20, 10, 0))
};

pub const PODMAN: Tool = Tool {
    install: INSTALL_ENGINE,
    upgrade: Some("Upgrade Podman, or install Docker."),
    ..tool(&["podman"], Version(4, 3, 0))
};

pub const KIND: Tool = Tool {
    version_args: &["version"],
    ..tool(&["kind"], Version(0, 20, 0))
};

/// Returns the error for a machine that has no engine.
pub fn no_engine() -> EnvironmentError {
    DOCKER.problem("neither docker nor podman was found".into())
}

/// Finds an engine's client, without asking whether the engine is running.
pub fn find_engine() -> Result<Program, EnvironmentError> {
    let find = |engine: &Tool| search(engine.name(), engine, |_| Ok(None));
    find(&DOCKER)
        .or_else(|_| find(&PODMAN))
        .map_err(|_| no_engine())
}

pub fn find_kind() -> Result<Program, EnvironmentError> {
    find_program(KIND.name(), &KIND)
}

pub fn find_kubectl() -> Result<Program, EnvironmentError> {
    find_program(KUBECTL.name(), &KUBECTL)
}

/// Returns the name of each product to install for `runtime`, and what is wrong with it.
pub(super) fn missing_products(runtime: Runtime) -> Vec<(&'static str, EnvironmentError)> {
    let mut problems = vec![(ENGINE, inventory::problem(ENGINE, find_engine))];
    if runtime == Runtime::Cluster {
        problems.push((KIND.name(), inventory::problem(KIND.name(), find_kind)));
        // kubectl is installed along with the Kubernetes labs' server.
        let kubectl = inventory::problem(KUBECTL.name(), find_kubectl);
        problems.push((LabServer::Kubernetes.product(), kubectl));
    }

    let problems = problems.into_iter();
    problems
        .filter_map(|(product, problem)| Some((product, problem?)))
        .collect()
}
