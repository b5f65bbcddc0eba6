//! Finds a container engine on this machine, and rules out remote ones without connecting to them.

use backlings_base::logging::LogError as _;
use backlings_judge::EnvironmentError;
use serde::Deserialize;

use super::client::Client;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;
use crate::real_tools::tool::{self, Program};

/// Returns a client for Docker or, if that can't be used, for Podman.
pub(super) fn connect(session: &Session<'_>) -> Result<Client, Stop> {
    first_usable(session, |program| {
        let client = Client::new(program);
        let client = if client.is_podman() {
            local_podman(client)?
        } else {
            local_docker(client)?
        };
        client.query(&["ps", "--quiet"])?;
        Ok(client)
    })
}

/// Calls `accept` with each installed engine until it succeeds. Otherwise, returns the first error.
pub(in crate::real_tools) fn first_usable<T>(
    session: &Session<'_>,
    accept: impl Fn(Program) -> Result<T, Stop>,
) -> Result<T, Stop> {
    let mut first_problem = None;
    let engines = [&tool::DOCKER, &tool::PODMAN].into_iter();
    for engine in engines.filter(|it| !it.candidates().is_empty()) {
        match session.find(engine).and_then(&accept) {
            Err(Stop::Environment(problem)) => first_problem = first_problem.or(Some(problem)),
            result => return result,
        }
    }

    let problem = first_problem.unwrap_or_else(|| {
        tool::DOCKER.problem("neither docker nor podman was found on the PATH".into())
    });
    Err(Stop::Environment(problem))
}

/// Pins the client to Docker's local engine. Fails if Docker is set to use a remote one.
fn local_docker(client: Client) -> Result<Client, Stop> {
    let variable = |name| std::env::var(name).ok().filter(|it| !it.is_empty());
    let host = match variable("DOCKER_HOST") {
        Some(host) => host,
        None => {
            let context = variable("DOCKER_CONTEXT");
            let mut args = vec!["context", "inspect", "--format={{.Endpoints.docker.Host}}"];
            args.extend(context.as_deref());
            client.query(&args)?
        }
    };

    // Even a TCP port on loopback is often a tunnel to another machine.
    if !host.starts_with("unix://") {
        return Err(Stop::Environment(EnvironmentError::new(
            format!("Docker is set to use {host}, but backlings only uses a local engine"),
            "unset DOCKER_HOST and DOCKER_CONTEXT, and select a local context with `docker context \
             use`",
        )));
    }

    // These override the current context and the selected builder, which can be remote too.
    Ok(client
        .env("DOCKER_HOST", &host)
        .env("BUILDX_BUILDER", "default"))
}

/// An entry of `podman system connection list`.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Connection {
    name: String,
    #[serde(rename = "URI")]
    uri: String,
    #[serde(default)]
    is_machine: bool,
    #[serde(default)]
    default: bool,
}

/// Pins the client to this computer or its Podman machine. Fails if it uses a remote service.
fn local_podman(client: Client) -> Result<Client, Stop> {
    // Podman has no runtime options when it is only a client, as it is on macOS or with
    // `remote = true` in containers.conf.
    if client.query(&["--help"])?.contains("--runtime-flag") {
        return Ok(client);
    }

    let json = client.query(&["system", "connection", "list", "--format=json"])?;
    let connections: Vec<Connection> = serde_json::from_str(&json)
        .log_error("parsing Podman's connections")
        .unwrap_or_default();

    match connections.iter().find(|connection| connection.default) {
        Some(default) if default.is_machine && default.uri.contains("@127.0.0.1:") => {
            Ok(client.env("CONTAINER_CONNECTION", &default.name))
        }
        _ => Err(Stop::Environment(EnvironmentError::new(
            "Podman is set to use a remote service, but backlings only uses a local engine",
            "remove `remote = true` from containers.conf or, on macOS, select your Podman machine \
             with `podman system connection default`",
        ))),
    }
}
