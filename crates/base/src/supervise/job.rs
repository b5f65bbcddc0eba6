//! Describes a job: its program and its limits.

use std::ffi::OsString;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

/// How long leftover processes may keep running after the program exits.
pub(super) const GRACE_PERIOD: Duration = Duration::from_millis(100);

/// How long it may take to kill all of a job's processes and remove its scratch directory.
pub(super) const KILL_TIMEOUT: Duration = Duration::from_secs(10);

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
    pub(super) fn works_in_scratch(&self) -> bool {
        self.scratch.as_ref() == Some(&self.dir)
    }

    /// Returns a job that only has the variables with these `names` if it sets them itself.
    pub(super) fn without_variables(&self, names: &[OsString]) -> Self {
        let mut job = self.clone();
        let removals = names.iter().map(|name| (name.clone(), None));
        job.env.splice(..0, removals);
        job
    }

    /// Applies [`Job::env`] to a command.
    pub(super) fn apply_env(&self, command: &mut Command) {
        for (name, value) in &self.env {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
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
