//! Finds and runs third-party programs, for labs and for `run --real`.

pub mod daemon;
pub(crate) mod inventory;
pub mod line_buffer;
pub mod tool;

use std::ffi::OsString;
use std::hash::{BuildHasher as _, RandomState};
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::time::Duration;

use crate::EnvironmentError;

/// The supervisor needs a wall-clock limit, but a server runs until the learner stops it.
pub const NO_TIME_LIMIT: Duration = Duration::from_secs(365 * 24 * 60 * 60);

/// The only variables that a program inherits. Version managers and scripts need `PATH`, and
/// Windows programs need the others.
const INHERITED: [&str; 3] = ["PATH", "PATHEXT", "SYSTEMROOT"];

/// Returns the overrides that hide the learner's environment variables from a job.
pub fn empty_env() -> Vec<(OsString, Option<OsString>)> {
    let inherited = |name: &OsString| INHERITED.iter().any(|it| name.eq_ignore_ascii_case(it));
    // The supervisor replaces these with the job's own temporary directory.
    let temporary = |name: &OsString| ["TMPDIR", "TMP", "TEMP"].iter().any(|it| name == it);
    let names = std::env::vars_os().map(|(name, _)| name);
    names
        .filter(|name| !inherited(name) && !temporary(name))
        .map(|name| (name, None))
        .collect()
}

/// Returns 32 random hexadecimal digits, for use as a password.
pub fn secret() -> String {
    // `RandomState` is seeded by the operating system.
    let [high, low] = [0, 1].map(|part| RandomState::new().hash_one(part));
    format!("{high:016x}{low:016x}")
}

/// Returns distinct loopback ports that are currently free.
pub fn free_ports<const N: usize>() -> Result<[u16; N], EnvironmentError> {
    let mut ports = [0; N];
    // Every listener stays open until the end, so that no port is returned twice.
    let mut listeners = Vec::new();
    for port in &mut ports {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0));
        let listener = listener.map_err(|error| cannot_listen(&error))?;
        let address = listener.local_addr();
        *port = address.map_err(|error| cannot_listen(&error))?.port();
        listeners.push(listener);
    }
    Ok(ports)
}

pub fn cannot_listen(error: &io::Error) -> EnvironmentError {
    EnvironmentError::new(
        format!("cannot listen on 127.0.0.1: {error}"),
        "check that the loopback interface is up and that no firewall blocks it",
    )
}
