//! The environment and the process's ancestors, which tests replace.

use std::ffi::OsStr;
use std::path::PathBuf;

use super::ancestors;

/// What a process can find out about where it runs.
pub(super) struct System<'a> {
    pub(super) environment: &'a dyn Fn(&str) -> Option<String>,
    /// Returns the executables of the process's ancestors, starting with its parent.
    pub(super) ancestors: &'a dyn Fn() -> Vec<PathBuf>,
}

impl System<'_> {
    pub(super) const REAL: System<'static> = System {
        environment: &|name| std::env::var(name).ok(),
        ancestors: &ancestors::executables,
    };

    /// Returns a variable's value, unless it is blank.
    pub(super) fn variable(&self, name: &str) -> Option<String> {
        (self.environment)(name).filter(|value| !value.trim().is_empty())
    }

    /// Finds an executable by its absolute path, or by its name on the `PATH`.
    pub(super) fn find(&self, program: impl AsRef<OsStr>) -> Option<PathBuf> {
        which::which_in(program, self.variable("PATH"), "/").ok()
    }
}
