//! Waits until a process is ready for requests, or finds out why it isn't.

use std::net::SocketAddr;
use std::process::ExitStatus;
use std::time::{Duration, Instant};

use crate::http::{self, Outgoing};
use crate::process::{Process, describe_exit, poll};

/// The longest that a service may take to start. A busy machine can make a start many times slower.
pub const STARTUP_LIMIT: Duration = Duration::from_secs(60);

/// The most CPU time that a service may use to start.
const CPU_LIMIT: Duration = Duration::from_secs(30);

/// How long the service may be idle before it listens.
const IDLE_LIMIT: Duration = Duration::from_secs(15);

/// How long the service may be idle while it listens only on other addresses.
const WRONG_ADDRESS_LIMIT: Duration = Duration::from_millis(750);

/// The service counts as idle until it has used this much more CPU time.
const PROGRESS: Duration = Duration::from_millis(50);

/// Reading the process and socket tables is slow, so it happens less often than polling the service.
const LOOKUP_INTERVAL: Duration = Duration::from_millis(400);

/// The reason why a service didn't become ready.
pub(crate) enum NotReady {
    CannotRun(String),
    Exited(ExitStatus),
    WrongPort(u16),
    WrongHost(SocketAddr),
    NoResponse(http::Error),
    Idle,
    TooSlow,
    /// The system doesn't say whether the service is busy, idle or listening elsewhere.
    Unreachable,
}

pub(crate) fn wait_until_ready(process: &Process) -> Result<(), NotReady> {
    let now = Instant::now();
    let mut startup = Startup {
        process,
        last_lookup: now,
        idle_since: now,
        cpu_time: Duration::ZERO,
        wrong_since: None,
    };
    let outcome = poll(STARTUP_LIMIT, || startup.check());
    process.end_startup();
    outcome.unwrap_or_else(|| Err(wrong_address(process).unwrap_or(NotReady::TooSlow)))
}

/// What has been observed of a process that isn't ready yet.
struct Startup<'a> {
    process: &'a Process,
    last_lookup: Instant,
    idle_since: Instant,
    /// The CPU time at `idle_since`.
    cpu_time: Duration,
    wrong_since: Option<Instant>,
}

impl Startup<'_> {
    /// Returns the outcome, once there is one.
    fn check(&mut self) -> Option<Result<(), NotReady>> {
        if let Some(status) = self.process.wait(Duration::ZERO) {
            return Some(Err(NotReady::Exited(status)));
        }
        match Outgoing::new("GET", "/health").send(self.process.address) {
            Ok(_) => return Some(Ok(())),
            Err(http::Error::Refused) => {}
            // A pre-fork server listens before its workers have loaded the application.
            Err(http::Error::TimedOut) if self.has_been_busy() || self.process.is_runnable() => {}
            // If the worker became ready just before the timeout, it had no time to finish.
            Err(http::Error::Stalled) if self.process.is_runnable() => {}
            // A process closes its sockets shortly before it can be seen to have exited.
            Err(error) => {
                let exit = self.process.wait(Duration::from_secs(1));
                return Some(Err(
                    exit.map_or(NotReady::NoResponse(error), NotReady::Exited)
                ));
            }
        }
        if self.last_lookup.elapsed() < LOOKUP_INTERVAL {
            return None;
        }
        let reason = self.reason_to_give_up();
        self.last_lookup = Instant::now();
        reason.map(Err)
    }

    /// Returns whether the service has made progress since `idle_since`.
    fn has_been_busy(&self) -> bool {
        self.process
            .cpu_time()
            .is_some_and(|it| it >= self.cpu_time + PROGRESS)
    }

    fn reason_to_give_up(&mut self) -> Option<NotReady> {
        let Some(cpu_time) = self.process.cpu_time() else {
            return (self.idle_since.elapsed() >= CPU_LIMIT).then_some(NotReady::Unreachable);
        };
        if cpu_time >= CPU_LIMIT {
            return Some(wrong_address(self.process).unwrap_or(NotReady::TooSlow));
        }
        if cpu_time >= self.cpu_time + PROGRESS {
            (self.cpu_time, self.idle_since) = (cpu_time, Instant::now());
            self.wrong_since = None;
            return None;
        }
        let Some(wrong) = wrong_address(self.process) else {
            // On an overloaded machine, a busy service may get almost no CPU time.
            if self.process.is_runnable() {
                self.idle_since = Instant::now();
            }
            return (self.idle_since.elapsed() >= IDLE_LIMIT).then_some(NotReady::Idle);
        };
        let since = self.wrong_since.get_or_insert_with(Instant::now);
        (since.elapsed() >= WRONG_ADDRESS_LIMIT).then_some(wrong)
    }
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
            Self::Idle => format!(
                "timed out after {} s in which the service was idle and didn't accept connections. \
                 Is it waiting for something before it starts its server? While testing: {phase}",
                IDLE_LIMIT.as_secs()
            ),
            Self::TooSlow => format!(
                "timed out after {} s, or {} s of CPU time, with the service still busy starting. \
                 Is the machine overloaded, or does the service do too much before it responds to \
                 GET /health? While testing: {phase}",
                STARTUP_LIMIT.as_secs(),
                CPU_LIMIT.as_secs()
            ),
            Self::Unreachable => format!(
                "timed out after {} s without a connection. Is the service still starting, or \
                 does it listen on a port other than PORT? While testing: {phase}",
                CPU_LIMIT.as_secs()
            ),
        }
    }
}
