//! Finds a container engine on this machine, and rules out remote ones without connecting to them.

use backlings_base::logging::LogError as _;
use backlings_base::text::mentions_any;
use backlings_judge::EnvironmentError;
use backlings_judge::labs::containers::no_engine;
use serde::Deserialize;

use super::client::Client;
use crate::real_tools::session::Session;
use crate::real_tools::stop::Stop;
use crate::real_tools::tool::{self, Program, Tool};

/// The engines, in order of preference.
const ENGINES: [&Tool; 2] = [&tool::DOCKER, &tool::PODMAN];

/// Lowercase messages of a client whose engine has no socket, or doesn't listen on it.
const NOT_RUNNING: [&str; 3] = [
    "cannot connect to",
    "connection refused",
    "daemon is running",
];

/// Returns a client for Docker or, if that can't be used, for Podman.
pub(in crate::real_tools) fn connect(session: &Session<'_>) -> Result<Client, Stop> {
    Ok(usable(session, 1)?.remove(0))
}

/// Returns a client for each engine that can be used. There is at least one.
pub(super) fn connect_all(session: &Session<'_>) -> Result<Vec<Client>, Stop> {
    usable(session, ENGINES.len())
}

/// Returns clients for up to `limit` engines. If none can be used, the error is about the first one.
fn usable(session: &Session<'_>, limit: usize) -> Result<Vec<Client>, Stop> {
    let mut clients = Vec::new();
    let mut first_problem = None;
    for engine in ENGINES.into_iter().filter(|it| !it.candidates().is_empty()) {
        match session.find(engine).and_then(open) {
            Ok(client) => clients.push(client),
            Err(Stop::Environment(problem)) => first_problem = first_problem.or(Some(problem)),
            Err(stop) => return Err(stop),
        }
        if clients.len() == limit {
            break;
        }
    }

    if clients.is_empty() {
        return Err(first_problem.unwrap_or_else(no_engine).into());
    }
    Ok(clients)
}

/// Returns a client for an engine that is local and running.
fn open(program: Program) -> Result<Client, Stop> {
    let name = program.name;
    let remedy = format!("Start the engine, and check that `{name} ps` works without sudo.");
    let client = Client::new(program).with_remedy(remedy.clone());
    let client = if client.is_podman() {
        local_podman(client)?
    } else {
        local_docker(client)?
    };

    let listing = client.run(&["ps", "--quiet"])?;
    if listing.passed {
        return Ok(client);
    }

    let state = if mentions_any(&listing.output, &NOT_RUNNING) {
        "isn't running"
    } else {
        "can't be used"
    };
    let error = listing.output.lines().next().unwrap_or("no output");
    let what = format!("{name} is installed, but its engine {state} ({error})");
    Err(EnvironmentError::new(what, remedy).into())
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
            "Unset DOCKER_HOST and DOCKER_CONTEXT, and select a local context with `docker context \
             use`.",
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
            "Remove `remote = true` from containers.conf or, on macOS, select your Podman machine \
             with `podman system connection default`.",
        ))),
    }
}
