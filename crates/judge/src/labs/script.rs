//! Runs a server from a shell script that first writes its configuration.
//!
//! Setup and server are a single job, so they share one temporary directory, which the supervisor
//! removes even if backlings is killed.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use backlings_base::supervise::{Job, Launch, Limits, Supervisor};

use crate::external::daemon::Daemon;
use crate::external::{NO_TIME_LIMIT, empty_env};
use crate::{EnvironmentError, set_env};

/// A script that ends by executing a server.
pub struct Script {
    /// The server's name in error messages.
    pub name: &'static str,
    /// The script runs in an empty directory, which is also its home directory.
    pub text: &'static str,
    /// The script's inputs. Other users can read a command line, but not the environment.
    pub env: Vec<(&'static str, OsString)>,
    /// The text that the server logs once it is listening.
    pub ready: &'static str,
    pub launch: Launch,
}

impl Script {
    pub fn spawn(self, supervisor: &Supervisor) -> Result<Daemon, EnvironmentError> {
        let mut job = job(self.text, self.env, NO_TIME_LIMIT);
        if self.launch.user.is_some() {
            // Root's temporary directory may be out of another user's reach.
            job.dir = PathBuf::from("/tmp");
            job.scratch = Some(job.dir.clone());
        }
        Daemon::spawn(
            supervisor.with_launch(self.launch),
            self.name,
            job,
            self.ready,
        )
    }
}

/// Returns a job that runs a script in its own temporary directory, without the learner's
/// environment.
pub(super) fn job(script: &str, variables: Vec<(&'static str, OsString)>, wall: Duration) -> Job {
    let script = format!("set -e; umask 077; export HOME=\"$PWD\"\n{script}");
    let mut env = empty_env();
    // Servers must log in English, because their logs say when they are ready.
    set_env(&mut env, "LC_ALL", "C");
    for (name, value) in variables {
        set_env(&mut env, name, value);
    }
    Job {
        program: "/bin/sh".into(),
        args: vec!["-c".into(), script.into()],
        dir: std::env::temp_dir(),
        env,
        scratch: Some(std::env::temp_dir()),
        limits: Limits {
            kept_output: 16 << 10,
            ..Limits::timeout(wall)
        },
    }
}
