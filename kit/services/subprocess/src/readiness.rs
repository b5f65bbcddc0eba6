//! Waits until a process is ready, or finds out why it isn't.

use std::mem;
use std::net::SocketAddr;
use std::process::ExitStatus;
use std::time::{Duration, Instant};

use test_events::Kind;

use crate::process::{Process, describe_exit};
use crate::{poll_silently, report};

/// The longest that a service may take to start. A busy machine can make a start many times slower.
pub const STARTUP_LIMIT: Duration = Duration::from_secs(60);

/// The most CPU time that a service may use to start.
const CPU_LIMIT: Duration = Duration::from_secs(30);

/// How long the service may be idle before it listens.
const IDLE_LIMIT: Duration = Duration::from_secs(15);

/// How long the service may be idle while it listens only on other addresses.
const WRONG_ADDRESS_LIMIT: Duration = Duration::from_millis(750);

/// The most that a service may write to its log without a pause before it's ready.
const OUTPUT_LIMIT: u64 = 256 << 20;

/// The most CPU time that it may use meanwhile.
const OUTPUT_CPU_LIMIT: Duration = Duration::from_secs(8);

/// The service counts as idle until it has used this much more CPU time.
const PROGRESS: Duration = Duration::from_millis(50);

/// Reading the process and socket tables is slow, so it happens less often than polling the service.
const LOOKUP_INTERVAL: Duration = Duration::from_millis(400);

/// The outcome of one attempt to talk to a service that is starting. `E` is the protocol's error.
#[derive(Debug)]
pub enum Probe<E> {
    /// The service is ready.
    Ready,
    /// There is nothing to talk to yet, for example because the connection was refused.
    NotYet,
    /// No response began in time. The service gets another attempt if it has been busy.
    TimedOut(E),
    /// The response didn't end in time. The service gets another attempt if it's still busy.
    Stalled(E),
    /// The service broke the protocol.
    Failed(E),
}

/// The reason why a service didn't become ready.
#[derive(Debug)]
#[non_exhaustive]
pub enum NotReady<E> {
    /// The message with which [`Process::spawn`] failed.
    CannotRun(String),
    /// The process exited.
    Exited(ExitStatus),
    /// The service listens on this port instead of `PORT`.
    WrongPort(u16),
    /// The service listens on this address instead of `HOST`.
    WrongHost(SocketAddr),
    /// The probe failed.
    NoResponse(E),
    /// The service is waiting for something.
    Idle,
    /// The service is still busy.
    TooSlow,
    /// The service wasn't ready after this long, and the system doesn't say where it listens.
    Unreachable(Duration),
    /// The service keeps writing to its log.
    EndlessOutput,
}

impl Process {
    /// Calls `probe` until the service is ready, or until it's clear that it won't be. The time until
    /// then doesn't count against the stage's limits. A probe must not block for more than seconds.
    pub fn wait_until_ready<E>(
        &self,
        mut probe: impl FnMut() -> Probe<E>,
    ) -> Result<(), NotReady<E>> {
        let now = Instant::now();
        let mut startup = Startup {
            process: self,
            start: now,
            last_lookup: now,
            idle_since: now,
            cpu_time: Duration::ZERO,
            wrong_since: None,
            last_pause: Sample::of(self, Duration::ZERO),
            bytes_written: self.log.bytes_written(),
        };

        let wait = self.begin_wait("the service to start", startup.remaining());
        let outcome = poll_silently(STARTUP_LIMIT, || {
            wait.set_remaining(startup.remaining());
            startup.check(&mut probe)
        });
        drop(wait);

        self.end_startup();
        outcome.unwrap_or_else(|| Err(wrong_address(self).unwrap_or(NotReady::TooSlow)))
    }
}

/// What has been observed of a process that isn't ready yet.
struct Startup<'a> {
    process: &'a Process,
    start: Instant,
    last_lookup: Instant,
    idle_since: Instant,
    /// The CPU time at `idle_since`.
    cpu_time: Duration,
    wrong_since: Option<Instant>,
    /// The last lookup that found no new output.
    last_pause: Sample,
    /// The amount of output at the last lookup.
    bytes_written: u64,
}

/// What a process had done at some time.
#[derive(Clone, Copy)]
struct Sample {
    time: Instant,
    cpu_time: Duration,
    bytes_written: u64,
}

impl Sample {
    fn of(process: &Process, cpu_time: Duration) -> Self {
        Self {
            time: Instant::now(),
            cpu_time,
            bytes_written: process.log.bytes_written(),
        }
    }
}

impl Startup<'_> {
    /// Returns the outcome, once there is one.
    fn check<E>(&mut self, probe: impl FnOnce() -> Probe<E>) -> Option<Result<(), NotReady<E>>> {
        if let Some(status) = self.process.wait(Duration::ZERO) {
            return Some(Err(NotReady::Exited(status)));
        }
        match probe() {
            Probe::Ready => return Some(Ok(())),
            Probe::NotYet => {}
            // A pre-fork server listens before its workers have loaded the application.
            Probe::TimedOut(_) if self.has_been_busy() || self.process.is_runnable() => {}
            // If the worker became ready just before the timeout, it had no time to finish.
            Probe::Stalled(_) if self.process.is_runnable() => {}
            // A process closes its sockets shortly before it can be seen to have exited.
            Probe::TimedOut(error) | Probe::Stalled(error) | Probe::Failed(error) => {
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

    /// Returns how long the wait lasts if the service continues as it does now.
    fn remaining(&self) -> Duration {
        let idle_time = self.idle_since.elapsed();
        let remaining = if idle_time > 2 * LOOKUP_INTERVAL {
            IDLE_LIMIT.saturating_sub(idle_time)
        } else {
            // The service only gets a share of a busy machine.
            let slowdown = self
                .start
                .elapsed()
                .div_duration_f64(self.cpu_time.max(PROGRESS));
            CPU_LIMIT
                .saturating_sub(self.cpu_time)
                .mul_f64(slowdown.max(1.0))
        };
        remaining.min(STARTUP_LIMIT.saturating_sub(self.start.elapsed()))
    }

    /// Returns whether the service has made progress since `idle_since`.
    fn has_been_busy(&self) -> bool {
        self.process
            .cpu_time()
            .is_some_and(|it| it >= self.cpu_time + PROGRESS)
    }

    /// Returns whether the service has been writing without a pause for longer than a start explains.
    fn writes_endlessly(&mut self, now: Sample) -> bool {
        if mem::replace(&mut self.bytes_written, now.bytes_written) == now.bytes_written {
            self.last_pause = now;
        }
        let pause = self.last_pause;
        let bytes = now.bytes_written - pause.bytes_written;
        // A start command that compiles the service is busy too, but it prints little.
        let is_fast = bytes >= 1 << 20;
        bytes >= OUTPUT_LIMIT
            || is_fast && now.cpu_time >= pause.cpu_time + OUTPUT_CPU_LIMIT
            || now.time >= pause.time + IDLE_LIMIT && (is_fast || !self.process.is_runnable())
    }

    fn reason_to_give_up<E>(&mut self) -> Option<NotReady<E>> {
        let Some(cpu_time) = self.process.cpu_time() else {
            let is_overdue = self.idle_since.elapsed() >= CPU_LIMIT;
            return is_overdue.then_some(NotReady::Unreachable(CPU_LIMIT));
        };
        if self.writes_endlessly(Sample::of(self.process, cpu_time)) {
            return Some(wrong_address(self.process).unwrap_or(NotReady::EndlessOutput));
        }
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
            let reason = || match self.process.listeners() {
                Some(_) => NotReady::Idle,
                None => NotReady::Unreachable(IDLE_LIMIT),
            };
            return (self.idle_since.elapsed() >= IDLE_LIMIT).then(reason);
        };
        let since = self.wrong_since.get_or_insert_with(Instant::now);
        (since.elapsed() >= WRONG_ADDRESS_LIMIT).then_some(wrong)
    }
}

fn wrong_address<E>(process: &Process) -> Option<NotReady<E>> {
    let (listeners, expected) = (process.listeners()?, process.address());
    match listeners.iter().find(|it| it.port() == expected.port()) {
        Some(found) if found.ip() == expected.ip() || found.ip().is_unspecified() => None,
        Some(found) => Some(NotReady::WrongHost(*found)),
        None => Some(NotReady::WrongPort(listeners.first()?.port())),
    }
}

impl<E> NotReady<E> {
    /// Returns whether the service is stuck before it listens, so that its stacks would say why.
    pub fn is_stuck(&self) -> bool {
        matches!(self, Self::Idle | Self::TooSlow | Self::EndlessOutput)
    }

    /// Returns the failure message. `phase` is "startup" or "a restart", and `describe` returns the
    /// message for a probe's error.
    pub fn message(&self, phase: &str, describe: impl FnOnce(&E) -> String) -> String {
        match self {
            Self::CannotRun(message) => message.clone(),
            Self::Exited(status) => exit_message(*status, phase),
            Self::WrongPort(port) => Kind::WrongPort.of(format!(
                "the service listens on port {port}, but it has to listen on the port in the PORT \
                 environment variable"
            )),
            Self::WrongHost(address) => format!(
                "the service listens on {}, but it has to listen on the address in the HOST \
                 environment variable",
                address.ip()
            ),
            Self::NoResponse(error) => describe(error),
            Self::EndlessOutput => report::flood(&format!(
                "the service doesn't stop writing to its log during {phase}, and never becomes \
                 ready. Is it stuck in a loop?"
            )),
            Self::Idle => {
                let problem = format!(
                    "{} s in which the service was idle and didn't accept connections. Is it \
                     waiting for something before it starts its server?",
                    IDLE_LIMIT.as_secs()
                );
                report::timed_out(&problem, phase)
            }
            Self::TooSlow => {
                let problem = format!(
                    "{} s, or {} s of CPU time, with the service still busy starting. Is the \
                     machine overloaded, or does the service do too much before it's ready?",
                    STARTUP_LIMIT.as_secs(),
                    CPU_LIMIT.as_secs()
                );
                Kind::CpuLimit.of(report::timed_out(&problem, phase))
            }
            Self::Unreachable(limit) => {
                let problem = format!(
                    "{} s without a connection. Is the service still starting, or does it listen \
                     on a port other than PORT?",
                    limit.as_secs()
                );
                report::timed_out(&problem, phase)
            }
        }
    }
}

fn exit_message(status: ExitStatus, phase: &str) -> String {
    let mut message = format!("the service {} during {phase}", describe_exit(status));
    if status.success() {
        message += ". A server has to keep running and listen on the port in the PORT environment \
                    variable.";
    }

    if phase == "startup" {
        Kind::StartupExit.of(message)
    } else {
        message
    }
}
