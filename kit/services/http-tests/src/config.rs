//! Turns a configuration into a process.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::net::{IpAddr, Ipv4Addr};
use std::path::{Path, PathBuf};

use subprocess::{Log, Port, Process, previous_start_command, start_command};

use crate::readiness::{self, NotReady};
use crate::{Database, project_dir};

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

    /// Returns the address that requests go to.
    pub(crate) fn host(&self) -> IpAddr {
        let host = self.variables.get("HOST");
        let host = host.and_then(|host| host.as_ref()?.to_str()?.parse().ok());
        let host = host.filter(IpAddr::is_loopback);
        host.unwrap_or(Ipv4Addr::LOCALHOST.into())
    }

    pub(crate) fn run(
        &self,
        data_dir: &Path,
        database: Option<&Database>,
        log: &Log,
    ) -> Result<Process, NotReady> {
        let mut command = if self.is_previous_version {
            previous_start_command()
        } else {
            start_command()
        };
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
        Process::spawn_on(command, Port::reserve().into(), log).map_err(NotReady::CannotRun)
    }

    /// Returns the failure message for a process that didn't become ready. It leaves out the name,
    /// because it's a matter of chance which of several replicas fails.
    pub(crate) fn explain(&self, reason: &NotReady, phase: &str) -> String {
        if self.is_previous_version {
            readiness::message(reason, &format!("{phase} (the previous version)"))
        } else {
            readiness::message(reason, phase)
        }
    }
}
