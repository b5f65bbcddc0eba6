//! Changes the environment variables that a program inherits.

use std::ffi::{OsStr, OsString};

/// Environment variables to set (`Some`) or remove (`None`). The last entry for a name wins.
pub type Overrides = Vec<(OsString, Option<OsString>)>;

/// Sets a variable in a list of overrides.
pub fn set_env(env: &mut Overrides, name: &str, value: impl AsRef<OsStr>) {
    env.retain(|(known, _)| known != name);
    env.push((name.into(), Some(value.as_ref().into())));
}

/// The only variables that a program inherits. Version managers and scripts need `PATH`, and
/// Windows programs need the others.
const INHERITED: [&str; 3] = ["PATH", "PATHEXT", "SYSTEMROOT"];

/// Returns the overrides that hide the learner's environment variables from a job.
pub fn empty_env() -> Overrides {
    let inherited = |name: &OsString| INHERITED.iter().any(|it| name.eq_ignore_ascii_case(it));
    // The supervisor replaces these with the job's own temporary directory.
    let temporary = |name: &OsString| ["TMPDIR", "TMP", "TEMP"].iter().any(|it| name == it);
    let names = std::env::vars_os().map(|(name, _)| name);
    names
        .filter(|name| !inherited(name) && !temporary(name))
        .map(|name| (name, None))
        .collect()
}
