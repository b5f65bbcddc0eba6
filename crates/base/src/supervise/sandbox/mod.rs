//! Restricts what a job can do to the rest of the machine, at one of two levels.
//!
//! - A learner's code may be careless, so it can only *write* to its own directories. For a script,
//!   Linux uses read-only mounts and Landlock, either of which protects the contents of files, and
//!   macOS uses `sandbox-exec`. Other code only gets Landlock, which adds no time to a run.
//! - A submission may be hostile, so its [`Sandbox`] also hides other files, the network and other
//!   processes. That only works on Linux.

pub mod consent;
#[cfg(target_os = "linux")]
mod landlock;
#[cfg(unix)]
pub(super) mod launcher;
#[cfg(target_os = "linux")]
mod linux;
#[cfg(target_os = "macos")]
mod macos;
#[cfg(target_os = "linux")]
mod mounts;
#[cfg(target_os = "linux")]
mod namespaces;
mod protection;
mod trial;

use std::path::{Path, PathBuf};

use super::{SuperviseError, Supervisor};
pub use protection::Protection;
pub use trial::{Place, confines_code};

/// Where POSIX semaphores and shared memory are stored. Python's `multiprocessing` needs it.
const SHARED_MEMORY: &str = "/dev/shm";

/// The paths that a program may access in addition to the system's programs and libraries and its
/// own temporary directory.
#[derive(Clone, Debug, Default)]
pub struct Sandbox {
    /// Directories that the program may read and execute from.
    pub read: Vec<PathBuf>,
    /// Directories that the program may modify.
    pub write: Vec<PathBuf>,
    /// Whether the program gets a private network with only a loopback interface.
    pub offline: bool,
}

/// The restrictions that the reaper applies. If a namespace can't be set up, the job doesn't start.
#[derive(Clone, Debug)]
#[cfg_attr(
    not(target_os = "linux"),
    allow(dead_code, reason = "only Linux enforces every field")
)]
pub(super) struct Policy {
    pub(super) level: Level,
    pub(super) sandbox: Sandbox,
    /// Whether the program gets its own mount namespace.
    pub(super) own_mounts: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Level {
    /// The program can read everything, and keeps our environment.
    WritesOnly,
    Full,
}

impl Supervisor {
    /// Returns a supervisor whose jobs run in `sandbox` and inherit no environment variable except
    /// `PATH`. They run without the [missing protections](Self::missing_protections).
    #[must_use]
    pub fn sandboxed(&self, sandbox: Sandbox) -> Self {
        self.with_policy(self.full_policy(sandbox))
    }

    /// Returns a supervisor whose scripts can write only to `write` and their temporary directory, or
    /// `None` if this machine can't enforce that in `place`.
    ///
    /// # Errors
    /// Fails if no job can run in `place`, whether or not it is confined.
    pub fn for_scripts(
        &self,
        write: Vec<PathBuf>,
        place: &Place,
    ) -> Result<Option<Self>, SuperviseError> {
        let Some(mut policy) = self.script_policy(place)? else {
            return Ok(None);
        };
        policy.sandbox.write = write;
        Ok(Some(self.with_policy(policy)))
    }

    /// Returns a supervisor whose jobs can write only to `write`, shared memory and their temporary
    /// directory in `scratch`. If Landlock [doesn't work there](confines_code), they are unrestricted.
    #[must_use]
    pub fn for_code(&self, mut write: Vec<PathBuf>, scratch: &Path) -> Self {
        if !confines_code(scratch) {
            return self.clone();
        }

        write.push(SHARED_MEMORY.into());
        self.with_policy(Policy {
            level: Level::WritesOnly,
            sandbox: Sandbox {
                write,
                ..Sandbox::default()
            },
            own_mounts: false,
        })
    }

    fn with_policy(&self, policy: Policy) -> Self {
        Self {
            policy: Some(policy),
            ..self.clone()
        }
    }
}

#[cfg(all(unix, not(any(target_os = "linux", target_os = "macos"))))]
impl Policy {
    /// Returns a command without restrictions, because this system can't enforce any.
    pub(super) fn command(self, program: &std::ffi::OsStr) -> std::process::Command {
        std::process::Command::new(program)
    }
}
