//! Remembers that the learner lets scripts run on a computer that can't confine them.
//!
//! The record isn't in the workspace, which Git copies to other computers. It is named after the
//! host, because several computers can share a home directory.

use std::path::PathBuf;
use std::{env, io};

use crate::fs_util;

/// The environment variable that gives consent without a terminal, if it is `1`.
pub const VARIABLE: &str = "BACKLINGS_ALLOW_UNCONFINED_SCRIPTS";

/// Returns whether the learner has agreed.
pub fn is_given() -> bool {
    env::var_os(VARIABLE).is_some_and(|value| value == "1") || file().is_some_and(|it| it.exists())
}

/// Records that the learner has agreed, and returns the file that they can delete to withdraw.
///
/// # Errors
/// Fails if there is no home directory, or it can't be written.
pub fn record() -> io::Result<PathBuf> {
    let path = file().ok_or_else(|| io::Error::other("there is no home directory"))?;
    fs_util::write(&path, "")?;
    Ok(path)
}

fn file() -> Option<PathBuf> {
    let chosen = env::var_os("XDG_STATE_HOME").map(PathBuf::from);
    let state = match chosen {
        Some(dir) if dir.is_absolute() => dir,
        _ => env::home_dir()?.join(".local/state"),
    };
    let name = format!("unconfined-scripts-on-{}", host_name());
    Some(state.join("backlings").join(name))
}

#[cfg(unix)]
fn host_name() -> String {
    rustix::system::uname().nodename().to_string_lossy().into()
}

#[cfg(not(unix))]
fn host_name() -> String {
    env::var("COMPUTERNAME").unwrap_or_default()
}
