//! Builds a project's image, and checks the service's health, API and shutdown in a container.

mod build_failure;
mod client;
pub(super) mod engine;
mod lifecycle;
mod poll;
mod requests;
mod stop_signal;

use std::path::Path;
use std::time::Duration;

use backlings_base::supervise::Cancel;
use backlings_course::{ContainerCheck, HttpCheck, LabServer};

use super::report::Step;
use super::session::Session;
use super::stop::Stop;
use lifecycle::Container;
use poll::poll;
use requests::Api;
use stop_signal::StopSignal;

const STARTUP_TIMEOUT: Duration = Duration::from_secs(60);
/// The limit for each phase of the shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(20);

/// Checks the project in `dir`, whose service needs `servers`.
pub(super) fn check(
    session: &mut Session<'_>,
    dir: &Path,
    servers: &[LabServer],
    check: &ContainerCheck,
) -> Result<(), Stop> {
    let client = engine::connect(session)?;
    session.report().tools.push(client.program.clone());

    // An interrupted check may have left the container and its image behind.
    let container = Container::of(&client, dir);
    container.remove();

    let result = build_and_check(session, &container, servers, check);

    (session.on_step)("removing the container and the image");
    session.report().notes.extend(container.remove());
    if session.cancel.is_cancelled() {
        return Err(Stop::Cancelled);
    }
    result
}

fn build_and_check(
    session: &mut Session<'_>,
    container: &Container<'_>,
    servers: &[LabServer],
    check: &ContainerCheck,
) -> Result<(), Stop> {
    container.build(session)?;

    if let Some(server) = servers.first() {
        session.report().notes.push(format!(
            "The image was built but not started, because your service now needs {}, and a \
             container can't reach the one that backlings runs.",
            server.product()
        ));
        return Ok(());
    }

    check_service(session, container, check)
}

/// Why the service didn't pass a step.
enum Failure {
    /// The service misbehaved in the way that the text describes.
    Service(String),
    Stopped(Stop),
}

impl From<Stop> for Failure {
    fn from(stop: Stop) -> Self {
        Self::Stopped(stop)
    }
}

/// Starts the container, checks its responses, and then checks that it shuts down gracefully.
fn check_service(
    session: &mut Session<'_>,
    container: &Container<'_>,
    check: &ContainerCheck,
) -> Result<(), Stop> {
    let port = container.start(session, check)?;
    let mut api = Api::new(port);
    if let Err(failure) = wait_until_up(container, &api, &check.health, session.cancel) {
        return record(
            session,
            container,
            api.describe(&check.health),
            Err(failure),
        );
    }

    (session.on_step)("sending requests");
    for request in [&check.health].into_iter().chain(&check.requests) {
        let result = match api.check(request) {
            Ok(()) => Ok(request.status.to_string()),
            Err(what) => Err(Failure::Service(what)),
        };
        record(session, container, api.describe(request), result)?;
    }

    (session.on_step)("stopping the container");
    let signal = container.stop_signal()?;
    let command = format!("{signal} during {}", api.describe(&check.in_flight));
    let result = shut_down(container, &signal, &api, check, session.cancel);
    record(session, container, command, result)
}

/// Records a step. If the service failed it, the output ends with the container's log.
fn record(
    session: &mut Session<'_>,
    container: &Container<'_>,
    command: String,
    result: Result<String, Failure>,
) -> Result<(), Stop> {
    let passed = result.is_ok();
    let output = match result {
        Ok(output) => output,
        Err(Failure::Service(what)) => match container.log()?.as_str() {
            "" => format!("{what}\nThe container printed nothing."),
            log => format!("{what}\nThe container's log ends with:\n{log}"),
        },
        Err(Failure::Stopped(stop)) => return Err(stop),
    };

    session.record(Step::new(command, passed, output))
}

enum Startup {
    Responding,
    Exited(i32),
}

/// Waits until the service responds to its health check.
fn wait_until_up(
    container: &Container<'_>,
    api: &Api,
    health: &HttpCheck,
    cancel: &Cancel,
) -> Result<(), Failure> {
    let outcome = poll(STARTUP_TIMEOUT, cancel, || {
        Ok(match container.exit_status()? {
            Some(status) => Some(Startup::Exited(status)),
            None if api.responds(health) => Some(Startup::Responding),
            None => None,
        })
    })?;

    let problem = match outcome {
        Some(Startup::Responding) => return Ok(()),
        Some(Startup::Exited(status)) => {
            format!("The container exited with status {status} before it responded.")
        }
        None => format!(
            "There was no response within {} s. In a container, the service must listen on \
             0.0.0.0, on the port in PORT.",
            STARTUP_TIMEOUT.as_secs()
        ),
    };
    Err(Failure::Service(problem))
}

/// Sends the stop signal during a request. The service must stop accepting requests, finish that
/// one and exit. Returns a summary of what it did.
fn shut_down(
    container: &Container<'_>,
    signal: &StopSignal,
    api: &Api,
    check: &ContainerCheck,
    cancel: &Cancel,
) -> Result<String, Failure> {
    let fail = |what: &str| Err(Failure::Service(what.into()));

    // The second request gives the service time to read the first one's headers.
    let in_flight = api.begin(&check.in_flight);
    let is_responding = api.responds(&check.health);
    let in_flight = match in_flight {
        Ok(in_flight) if is_responding => in_flight,
        _ => return fail("The service stopped responding before the signal was sent."),
    };

    container.send(signal)?;
    let has_closed = || Ok((!api.responds(&check.health)).then_some(()));
    if poll(SHUTDOWN_TIMEOUT, cancel, has_closed)?.is_none() {
        return fail(
            "The service kept accepting requests. Only the container's first process (PID 1) gets \
             the signal, so a script must start the service with `exec`.",
        );
    }

    let expected = check.in_flight.status;
    match in_flight.finish() {
        Some(status) if status == expected => {}
        Some(status) => return fail(&format!("Expected status {expected}, but got {status}.")),
        None => return fail("The request in flight got no response."),
    }

    match poll(SHUTDOWN_TIMEOUT, cancel, || container.exit_status())? {
        Some(status) if signal.is_clean_exit(status) => Ok(format!(
            "{expected}, and then the container exited with status {status}"
        )),
        Some(status) => fail(&format!(
            "The container exited with status {status}, not 0."
        )),
        None => fail("The container kept running after its last request."),
    }
}
