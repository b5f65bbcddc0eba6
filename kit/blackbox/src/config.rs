//! Turns a configuration into a process.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::log::Log;
use crate::process::Process;
use crate::readiness::NotReady;
use crate::{Database, project_dir, setting};

/// The part of a `Launch` that reports describe. It doesn't keep a database from other tests.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Config {
    /// `None` removes the variable.
    pub(crate) variables: BTreeMap<String, Option<OsString>>,
    pub(crate) name: Option<String>,
    pub(crate) is_previous_version: bool,
}

impl Config {
    pub(crate) fn data_dir(&self, default: &Path) -> PathBuf {
        match self.variables.get("DATA_DIR") {
            Some(Some(path)) => project_dir().join(path),
            _ => default.into(),
        }
    }

    pub(crate) fn run(
        &self,
        data_dir: &Path,
        database: Option<&Database>,
        log: &Log,
    ) -> Result<Process, NotReady> {
        let (dir, start) = if self.is_previous_version {
            ("BACKLINGS_PREVIOUS_DIR", "BACKLINGS_PREVIOUS_START")
        } else {
            ("BACKLINGS_PROJECT_DIR", "BACKLINGS_PROJECT_START")
        };
        let start = setting(start);
        let mut arguments = start.lines();
        let mut command = Command::new(arguments.next().unwrap_or_default());
        command.args(arguments).current_dir(setting(dir));
        // backlings sets this for libtest. It would make `cargo run` rebuild the project.
        command.env_remove("RUSTC_BOOTSTRAP");
        command.env("DATA_DIR", data_dir);
        if let Some(database) = database {
            command.env("DATABASE_URL", database.url());
            // The server has no TLS, which some drivers, such as lib/pq, require by default.
            command.env("PGSSLMODE", "disable");
            match database.redis_url() {
                Some(url) => command.env("REDIS_URL", url),
                None => command.env_remove("REDIS_URL"),
            };
        }
        for (name, value) in &self.variables {
            match value {
                Some(value) => command.env(name, value),
                None => command.env_remove(name),
            };
        }
        Process::spawn(command, log).map_err(NotReady::CannotRun)
    }

    /// Returns the failure message for a process that didn't become ready. It leaves out the name,
    /// because it's a matter of chance which of several replicas fails.
    pub(crate) fn explain(&self, reason: &NotReady, phase: &str) -> String {
        if self.is_previous_version {
            reason.message(&format!("{phase} (the previous version)"))
        } else {
            reason.message(phase)
        }
    }
}
