//! Runs child processes with a deadline, resource limits, capped output and prompt cancellation,
//! and leaves no process behind.
//!
//! This module knows nothing about exercises. backlings starts every compilation and test binary
//! through [`Supervisor::run`].
//!
//! On Unix, each job runs under a small helper process, the *reaper*. It is the backlings
//! executable, started with a hidden first argument (see [`reaper::dispatch`]). The reaper reports
//! to backlings over a *control socket*. When our end of the socket closes, either on purpose or
//! because backlings was killed, the reaper kills the whole process tree, removes the job's scratch
//! directory and exits.
//!
//! On Windows, each job runs in a job object, which backlings monitors itself.
//!
//! | | Linux | macOS | Other Unix | Windows |
//! | --- | --- | --- | --- | --- |
//! | Killed when the job ends or backlings is killed | all descendants | the process group | the process group | all descendants |
//! | Killed when only the reaper is killed | the process group | the process group | the process group | n/a |
//! | Memory limit | all descendants | the process group | none | all descendants |
//! | CPU time limit | all descendants | the process group | per process | all descendants |
//! | Idle timeout | yes | yes | no | yes |
//! | File size limit | yes | yes | yes | no |
//!
//! The memory limit applies to memory in use. Reserved address space is not counted, because it
//! grows with the number of cores.

pub mod git;
#[cfg(unix)]
pub mod reaper;
#[cfg(not(unix))]
pub mod reaper {
    //! A placeholder for platforms that have no reaper.

    /// Always returns `None`, because this platform has no reaper.
    pub fn dispatch() -> Option<std::process::ExitCode> {
        None
    }
}

mod cancel;
mod capture;
mod error;
mod launch;
mod monitor;
mod pool;
mod probe;
mod sandbox;
mod scratch;
mod shutdown;
mod spawn;
#[cfg(unix)]
mod startups;

#[cfg_attr(unix, path = "unix.rs")]
#[cfg_attr(windows, path = "windows/mod.rs")]
mod os;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::pinned_dir;

pub use cancel::{Cancel, Cancelled};
pub use error::SuperviseError;
pub use launch::{Launch, User};
pub use pool::{cores, run_parallel};
pub use probe::{is_timeout, probe, probe_with_input};
pub use sandbox::Sandbox;
pub use scratch::remove as remove_dir;
pub use shutdown::stop_all_jobs;
pub use spawn::{output, start, with_spawns_paused};

/// How long leftover processes may keep running after the program exits.
const GRACE_PERIOD: Duration = Duration::from_millis(100);

/// How long it may take to kill all of a job's processes and remove its scratch directory.
const KILL_TIMEOUT: Duration = Duration::from_secs(10);

/// A program to run, and its limits.
#[derive(Clone, Debug)]
pub struct Job {
    /// The absolute path of the program.
    pub program: PathBuf,
    /// The program's arguments.
    pub args: Vec<OsString>,
    /// The working directory. If it equals [`Job::scratch`], the job runs in its private temporary
    /// directory instead.
    pub dir: PathBuf,
    /// Environment variables to set (`Some`) or remove (`None`) on top of our own environment.
    pub env: Vec<(OsString, Option<OsString>)>,
    /// The parent of the job's private temporary directory, created if missing. `TMPDIR`, `TMP` and
    /// `TEMP` point to the private directory unless [`Job::env`] overrides them. The private
    /// directory is removed when the job ends. On Unix, it is removed even if backlings is killed.
    pub scratch: Option<PathBuf>,
    /// The limits to enforce.
    pub limits: Limits,
}

impl Job {
    /// Returns whether the job runs in its private temporary directory.
    fn works_in_scratch(&self) -> bool {
        self.scratch.as_ref() == Some(&self.dir)
    }
}

/// The resource limits of a [`Job`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Wall-clock time after which the whole process tree is killed.
    pub wall: Duration,
    /// The total CPU time that the process tree may use. It is also the idle timeout: a job that
    /// uses almost no CPU for this long is considered blocked and is killed.
    pub cpu: Option<Duration>,
    /// The total memory that the process tree may use, in bytes.
    pub memory: Option<u64>,
    /// The size of the largest file that the job may write, in bytes.
    pub file_size: Option<u64>,
    /// How many bytes of each stream to retain: half from the start and half from the end.
    pub kept_output: usize,
    /// How many bytes the job may write to both streams combined before it is killed.
    pub max_output: u64,
}

impl Limits {
    /// Limits only the wall-clock time, and retains 64 KiB of each stream.
    pub const fn timeout(wall: Duration) -> Self {
        Self {
            wall,
            cpu: None,
            memory: None,
            file_size: None,
            kept_output: 64 << 10,
            max_output: u64::MAX,
        }
    }
}

/// How a process ended when the supervisor did not kill it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExitKind {
    /// The process exited with this code.
    Code(i32),
    /// The process was terminated by this signal.
    Signal(i32),
}

/// The limit that a job exceeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LimitExceeded {
    /// The job exceeded [`Limits::memory`] or exhausted the machine's memory. Contains the number
    /// of bytes used.
    Memory(u64),
    /// The job reached [`Limits::cpu`]. Contains the CPU time used.
    Cpu(Duration),
    /// The job hit the idle timeout. Contains how long it was idle.
    Idle(Duration),
}

/// Why a job ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Termination {
    /// The program ended on its own.
    Exited(ExitKind),
    /// The job was killed when it reached [`Limits::wall`].
    TimedOut,
    /// The job was killed for exceeding a resource limit.
    Exceeded(LimitExceeded),
    /// The job wrote more than [`Limits::max_output`], and was killed if it was still running.
    TooMuchOutput,
    /// The job was killed by [`Cancel::cancel`].
    Cancelled,
}

/// The stream that a chunk of output came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stream {
    /// Standard output.
    Out,
    /// Standard error.
    Err,
}

/// The retained part of an output stream.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Captured {
    /// The start of the output, or all of it if nothing was dropped.
    pub head: Vec<u8>,
    /// The end of the output, if the middle was dropped.
    pub tail: Vec<u8>,
    /// The number of bytes dropped between `head` and `tail`.
    pub dropped: u64,
}

/// The result of running a [`Job`].
#[derive(Clone, Debug)]
pub struct Outcome {
    /// Why the job ended.
    pub termination: Termination,
    /// Standard output.
    pub stdout: Captured,
    /// Standard error.
    pub stderr: Captured,
    /// The wall-clock time from the call to [`Supervisor::run`] until the last process ended.
    pub wall: Duration,
    /// The CPU time of all the job's processes. On Unix, only those that were waited for count.
    pub cpu: Duration,
    /// The number of processes that outlived the program and had to be killed. On Unix systems
    /// other than Linux, it is 1 if there were any. It is 0 if the whole job was killed.
    pub left_behind: usize,
}

impl Outcome {
    /// Returns the outcome of a job that was canceled before it started.
    fn cancelled() -> Self {
        Self {
            termination: Termination::Cancelled,
            stdout: Captured::default(),
            stderr: Captured::default(),
            wall: Duration::ZERO,
            cpu: Duration::ZERO,
            left_behind: 0,
        }
    }
}

/// Runs jobs. One supervisor is created at startup and shared.
#[derive(Clone, Debug)]
pub struct Supervisor {
    reaper: PathBuf,
    sandbox: Option<Sandbox>,
    launch: Launch,
}

impl Supervisor {
    /// Creates a supervisor that starts its reapers from the executable `reaper`, which must call
    /// [`reaper::dispatch`] before doing anything else.
    pub fn new(reaper: impl Into<PathBuf>) -> Self {
        Self {
            reaper: reaper.into(),
            sandbox: None,
            launch: Launch::default(),
        }
    }

    /// Returns a supervisor whose jobs run in `sandbox` and inherit no environment variable except
    /// `PATH`.
    #[must_use]
    pub fn sandboxed(&self, sandbox: Sandbox) -> Self {
        Self {
            sandbox: Some(sandbox),
            ..self.clone()
        }
    }

    /// Returns a supervisor that starts and stops its jobs according to `launch`.
    #[must_use]
    pub fn with_launch(&self, launch: Launch) -> Self {
        Self {
            launch,
            ..self.clone()
        }
    }

    /// Creates a supervisor that starts its reapers from the current executable, which must call
    /// [`reaper::dispatch`] before doing anything else.
    ///
    /// # Errors
    /// Fails if the path of the current executable cannot be determined.
    pub fn from_current_exe() -> Result<Self, SuperviseError> {
        let path = own_executable().map_err(|source| {
            SuperviseError::io(
                "cannot locate the backlings executable; run it by its full path",
                source,
            )
        })?;
        Ok(Self::new(path))
    }

    /// Runs `job` and returns once all of its processes are gone.
    ///
    /// The job ends when its program exits. Any remaining processes get 100 ms to exit or close
    /// their output, and are then killed.
    ///
    /// `sink` receives each chunk of output as it arrives, before truncation. It should be quick,
    /// because the deadline and the output limit are not checked while it runs.
    ///
    /// # Errors
    /// Fails if the job could not be started or monitored. No process is left behind in that case
    /// either, unless the error says so. A crash, an exceeded limit or a cancellation is an
    /// [`Outcome`], not an error.
    pub fn run(
        &self,
        job: &Job,
        cancel: &Cancel,
        sink: &mut dyn FnMut(Stream, &[u8]),
    ) -> Result<Outcome, SuperviseError> {
        shutdown::track(cancel, |cancel| {
            if cancel.is_cancelled() {
                return Ok(Outcome::cancelled());
            }

            for dir in job.scratch.iter().chain([&job.dir]) {
                pinned_dir::check(dir)
                    .map_err(|source| SuperviseError::io("cannot start a program", source))?;
            }

            let sandbox = self.sandbox.as_ref();
            os::run(&self.reaper, sandbox, self.launch, job, cancel, sink)
        })
    }
}

/// Returns a path that starts this program again. On Linux, it stays valid even after an upgrade
/// replaces or deletes the executable.
///
/// # Errors
/// Fails if the path of the current executable cannot be determined.
pub fn own_executable() -> std::io::Result<PathBuf> {
    let own = Path::new("/proc/self/exe");
    if cfg!(target_os = "linux") && own.exists() {
        return Ok(own.into());
    }
    std::env::current_exe()
}
