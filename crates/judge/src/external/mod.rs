//! Finds and runs third-party programs, for labs and for `run --real`.

pub mod daemon;
pub(crate) mod env;
pub mod install;
pub(crate) mod inventory;
pub mod known_versions;
pub mod line_buffer;
pub(crate) mod outage;
pub mod tool;

pub use env::empty_env;

use std::hash::{BuildHasher as _, RandomState};
use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::time::Duration;

use crate::EnvironmentError;

/// The supervisor needs a wall-clock limit, but a server runs until the learner stops it.
pub const NO_TIME_LIMIT: Duration = Duration::from_secs(365 * 24 * 60 * 60);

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
