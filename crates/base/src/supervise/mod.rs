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
//! | Killed when the job ends or backlings is killed | all descendants | the session | the session | all descendants |
//! | Killed when only the reaper is killed | the process group | the process group | the process group | n/a |
//! | Memory limit | all descendants | the session | none | all descendants |
//! | CPU time limit | all descendants | the session | per process | all descendants |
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
mod job;
mod launch;
mod monitor;
mod outcome;
mod pause;
#[cfg(unix)]
mod poll_timeout;
mod pool;
mod probe;
mod process_log;
#[cfg(target_os = "linux")]
mod procfs;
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

use crate::pinned_dir;
use process_log::LoggedProcess;
use sandbox::Policy;

pub use cancel::{Cancel, Cancelled};
pub use capture::Captured;
pub use error::SuperviseError;
pub use job::{Job, Limits};
pub use launch::{Launch, User};
pub use outcome::{ExitKind, LimitExceeded, Outcome, Stream, Termination};
pub use pool::{cores, has_spare_capacity, run_parallel};
pub use probe::{is_timeout, probe, probe_with_input};
pub use sandbox::{Place, Protection, Sandbox, confines_code, consent};
pub use scratch::{prepare_system_temp_dir, remove as remove_dir};
pub use shutdown::stop_all_jobs;
pub use spawn::{output, start, with_spawns_paused};

/// Runs jobs. One supervisor is created at startup and shared.
#[derive(Clone, Debug)]
pub struct Supervisor {
    reaper: PathBuf,
    policy: Option<Policy>,
    launch: Launch,
    hidden_variables: Vec<OsString>,
}

impl Supervisor {
    /// Creates a supervisor that starts its reapers from the executable `reaper`, which must call
    /// [`reaper::dispatch`] before doing anything else.
    pub fn new(reaper: impl Into<PathBuf>) -> Self {
        Self {
            reaper: reaper.into(),
            policy: None,
            launch: Launch::default(),
            hidden_variables: Vec::new(),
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

    /// Returns a supervisor whose jobs don't inherit these environment variables. A job can still
    /// set them.
    #[must_use]
    pub fn without_variables(&self, names: Vec<OsString>) -> Self {
        Self {
            hidden_variables: names,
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

            let policy = self.policy.as_ref();
            let logged = LoggedProcess::job(job);
            if let Some(policy) = policy {
                logged.detail(policy);
            }

            let job = &job.without_variables(&self.hidden_variables);
            let result = os::run(&self.reaper, policy, self.launch, job, cancel, sink);
            logged.job_ended(&result);

            result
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
