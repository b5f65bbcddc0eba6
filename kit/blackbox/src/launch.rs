//! Starts the service and waits until it's ready.

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus};
use std::sync::OnceLock;
use std::time::{Duration, Instant};

use crate::http::{self, Outgoing};
use crate::log::Log;
use crate::process::{Process, describe_exit, poll};
use crate::{Service, TempDir, project_dir, report, setting};

const STARTUP_TIMEOUT: Duration = Duration::from_secs(15);

/// How long the service may listen on other addresses before it listens on the right one.
const WRONG_ADDRESS_TIMEOUT: Duration = Duration::from_millis(750);

/// Reading the socket table is slow, so it happens less often than polling the service.
const SOCKET_TABLE_INTERVAL: Duration = Duration::from_millis(250);

/// Changes to the environment that the service starts with.
#[derive(Clone, Debug, Default)]
pub struct Launch {
    /// `None` removes the variable.
    pub(crate) variables: BTreeMap<String, Option<OsString>>,
}

/// A service that is ready for requests.
pub(crate) struct Started {
    pub(crate) process: Process,
    pub(crate) log: Log,
    pub(crate) temp_dir: TempDir,
}

/// The reason why a service didn't become ready.
pub(crate) enum NotReady {
    CannotRun(String),
    Exited(ExitStatus),
    WrongPort(u16),
    WrongHost(SocketAddr),
    NoResponse(http::Error),
    NeverListened,
}

impl Launch {
    /// Returns the default configuration.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets a variable.
    ///
    /// Set `PORT` only for [`Launch::expect_config_error`], because requests always go to the port
    /// that was reserved for the test. They go to `HOST` if you set it to a loopback address.
    #[must_use]
    pub fn env(mut self, name: &str, value: impl AsRef<OsStr>) -> Self {
        let value = Some(value.as_ref().into());
        self.variables.insert(name.into(), value);
        self
    }

    /// Removes a variable that the service would inherit.
    #[must_use]
    pub fn env_remove(mut self, name: &str) -> Self {
        self.variables.insert(name.into(), None);
        self
    }

    /// Starts the service and waits until it's ready. Fails the test if it doesn't start.
    #[track_caller]
    pub fn start(self) -> Service {
        let first = first_start().filter(|_| self.variables.is_empty());
        match first.map_or_else(|| self.try_start(), Ok) {
            Ok(started) => Service::new(self, started),
            Err(failure) => failure.raise(),
        }
    }

    /// Checks that the service refuses to start: it must exit with a nonzero status and print
    /// `variable`. `about` describes the configuration, for example "with PORT=http".
    #[track_caller]
    pub fn expect_config_error(self, variable: &str, about: &str) {
        first_start();
        let (log, temp_dir) = (Log::default(), TempDir::create());
        let is_named = || log.lines().iter().any(|line| line.contains(variable));
        let message = match self.spawn(temp_dir.path(), &log).map(drop) {
            Err(NotReady::Exited(status)) if status.success() => {
                "expected a nonzero exit status, got 0".into()
            }
            Err(NotReady::Exited(_)) if is_named() => return,
            Err(NotReady::Exited(_)) => {
                format!("the service exited, but its error message doesn't mention {variable}")
            }
            Err(NotReady::CannotRun(message)) => message,
            _ => "expected the service to exit with an error, but it kept running".into(),
        };
        let failure = StartFailure {
            message: format!("starting {about}: {message}"),
            details: report::startup(&self, &log),
        };
        failure.raise()
    }

    fn try_start(&self) -> Result<Started, StartFailure> {
        let (log, temp_dir) = (Log::default(), TempDir::create());
        match self.spawn(temp_dir.path(), &log) {
            Ok(process) => Ok(Started {
                process,
                log,
                temp_dir,
            }),
            Err(reason) => Err(StartFailure {
                message: reason.message("startup"),
                details: report::startup(self, &log),
            }),
        }
    }

    pub(crate) fn data_dir(&self, default: &Path) -> PathBuf {
        match self.variables.get("DATA_DIR") {
            Some(Some(path)) => project_dir().join(path),
            _ => default.into(),
        }
    }

    pub(crate) fn spawn(&self, data_dir: &Path, log: &Log) -> Result<Process, NotReady> {
        let start = setting("BACKLINGS_PROJECT_START");
        let mut arguments = start.lines();
        let mut command = Command::new(arguments.next().unwrap_or_default());
        command.args(arguments).current_dir(project_dir());
        command.env("DATA_DIR", data_dir);
        for (name, value) in &self.variables {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
        let process = Process::spawn(command, log).map_err(NotReady::CannotRun)?;
        wait_until_ready(&process)?;
        Ok(process)
    }
}

#[derive(Clone)]
struct StartFailure {
    message: String,
    details: String,
}

impl StartFailure {
    #[track_caller]
    fn raise(&self) -> ! {
        report::Once::for_this_test().print(|| self.details.clone());
        panic!("{}", self.message)
    }
}

/// Starts the service with the default configuration, once per test binary, while the other tests
/// wait. If that fails, every test fails in the same way. Only the first caller gets the service.
#[track_caller]
fn first_start() -> Option<Started> {
    static OUTCOME: OnceLock<Result<(), StartFailure>> = OnceLock::new();
    let mut first = None;
    let start = || Launch::new().try_start().map(|it| first = Some(it));
    if let Err(failure) = OUTCOME.get_or_init(start) {
        failure.raise();
    }
    first
}

fn wait_until_ready(process: &Process) -> Result<(), NotReady> {
    let health = Outgoing::new("GET", "/health");
    let mut last_lookup = Instant::now();
    let mut wrong_since = None;
    let outcome = poll(STARTUP_TIMEOUT, || {
        if let Some(status) = process.wait(Duration::ZERO) {
            return Some(Err(NotReady::Exited(status)));
        }
        match health.send(process.address) {
            Ok(_) => return Some(Ok(())),
            Err(http::Error::Refused) => {}
            // A process closes its sockets shortly before it can be seen to have exited.
            Err(error) => {
                let exit = process.wait(Duration::from_secs(1));
                return Some(Err(
                    exit.map_or(NotReady::NoResponse(error), NotReady::Exited)
                ));
            }
        }
        if last_lookup.elapsed() < SOCKET_TABLE_INTERVAL {
            return None;
        }
        let wrong = wrong_address(process);
        last_lookup = Instant::now();
        let wrong = wrong?;
        let since = wrong_since.get_or_insert(last_lookup);
        (since.elapsed() >= WRONG_ADDRESS_TIMEOUT).then_some(Err(wrong))
    });
    outcome.unwrap_or(Err(NotReady::NeverListened))
}

fn wrong_address(process: &Process) -> Option<NotReady> {
    let (listeners, expected) = (process.listeners()?, process.address);
    match listeners.iter().find(|it| it.port() == expected.port()) {
        Some(found) if found.ip() == expected.ip() || found.ip().is_unspecified() => None,
        Some(found) => Some(NotReady::WrongHost(*found)),
        None => Some(NotReady::WrongPort(listeners.first()?.port())),
    }
}

impl NotReady {
    /// Returns the failure message. `phase` is "startup" or "a restart".
    pub(crate) fn message(&self, phase: &str) -> String {
        match self {
            Self::CannotRun(message) => message.clone(),
            Self::Exited(status) if status.success() => format!(
                "the service exited with status 0 during {phase}. A server has to keep running and \
                 listen on the port in the PORT environment variable."
            ),
            Self::Exited(status) => {
                format!("the service {} during {phase}", describe_exit(*status))
            }
            Self::WrongPort(port) => format!(
                "the service listens on port {port}, but it has to listen on the port in the PORT \
                 environment variable"
            ),
            Self::WrongHost(address) => format!(
                "the service listens on {}, but it has to listen on the address in the HOST \
                 environment variable",
                address.ip()
            ),
            Self::NoResponse(error) => error.message(&format!("GET /health after {phase}")),
            Self::NeverListened => format!(
                "timed out after {} s without a connection. Does the service listen on the port in \
                 the PORT environment variable? While testing: {phase}",
                STARTUP_TIMEOUT.as_secs()
            ),
        }
    }
}
