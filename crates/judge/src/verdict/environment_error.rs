//! Converts lower-level errors into environment errors, and suggests how to fix them.

use std::io;

use backlings_base::paths;
use backlings_base::supervise::{Cancel, Cancelled, SuperviseError};
use backlings_course::CourseError;

use crate::{EnvironmentError, Verdict, VerdictKind};

/// The reason that judging stopped early.
#[derive(Clone, Debug, thiserror::Error)]
pub enum JudgeError {
    #[error("{}", Cancelled)]
    Cancelled,
    #[error(transparent)]
    Environment(EnvironmentError),
}

impl From<Cancelled> for JudgeError {
    fn from(_: Cancelled) -> Self {
        Self::Cancelled
    }
}

impl<E: Into<EnvironmentError>> From<E> for JudgeError {
    fn from(error: E) -> Self {
        Self::Environment(error.into())
    }
}

impl Verdict {
    /// Returns the value of `result`, or records its environment error and returns `None`.
    pub(crate) fn catch<T>(
        &mut self,
        result: Result<T, JudgeError>,
    ) -> Result<Option<T>, Cancelled> {
        match result {
            Ok(value) => return Ok(Some(value)),
            Err(JudgeError::Environment(error)) => self.blame(error),
            Err(JudgeError::Cancelled) => return Err(Cancelled),
        }
        Ok(None)
    }

    /// Fails if this is an environment error in a canceled run, because canceling may have caused it.
    pub(crate) fn check_cancelled(&self, cancel: &Cancel) -> Result<(), Cancelled> {
        match self.kind {
            VerdictKind::Environment { .. } if cancel.is_cancelled() => Err(Cancelled),
            _ => Ok(()),
        }
    }
}

impl EnvironmentError {
    pub(crate) fn no_thread(error: &io::Error) -> Self {
        Self::new(
            format!("cannot start a thread: {error}"),
            "close other programs, then try again",
        )
    }
}

impl From<CourseError> for EnvironmentError {
    fn from(error: CourseError) -> Self {
        Self::new(error.to_string(), "fix the course, or reinstall backlings")
    }
}

impl From<io::Error> for EnvironmentError {
    fn from(error: io::Error) -> Self {
        let cache = shown_cache();
        let remedy = match error.kind() {
            io::ErrorKind::StorageFull => {
                "the disk is full: free up some space, then save again".into()
            }
            _ => format!("check the permissions of {cache} and the free disk space"),
        };
        Self::new(format!("cannot write to {cache}: {error}"), remedy)
    }
}

impl From<SuperviseError> for EnvironmentError {
    fn from(error: SuperviseError) -> Self {
        Self::new(
            error.to_string(),
            "run `backlings doctor` to check your installation",
        )
    }
}

/// Formats the path of the workspace's cache for a message.
pub(crate) fn shown_cache() -> String {
    paths::shown(".backlings/cache")
}

/// Returns a suggested action if the output of rustc, the linker, cargo or a test mentions a known
/// resource or permission error.
pub(crate) fn remedy(text: &str) -> Option<String> {
    if let Some(remedy) = resource_remedy(text) {
        return Some(remedy.into());
    }

    let is_denied = text.contains("Permission denied") || text.contains("Read-only file system");
    let cache = shown_cache();
    is_denied.then(|| format!("backlings needs write access to {cache}: check its permissions"))
}

/// Like [`remedy`], but only for a lack of disk space, memory or file descriptors.
pub(crate) fn resource_remedy(text: &str) -> Option<&'static str> {
    const REMEDIES: [(&[&str], &str); 3] = [
        (
            &[
                "No space left",
                "no space left",
                "os error 28",
                "Disk quota exceeded",
                "not enough space",
            ],
            "the disk is full: free up some space, then save again",
        ),
        (
            &[
                "Cannot allocate memory",
                "os error 12)",
                "failed: signal: 9",
                "terminated with signal 9",
                "signal: killed",
            ],
            "the machine is out of memory: close other programs, then save again",
        ),
        (
            &["Too many open files"],
            "too many files are open: raise the limit with `ulimit -n`, then save again",
        ),
    ];

    for (patterns, remedy) in REMEDIES {
        if patterns.iter().any(|pattern| text.contains(pattern)) {
            return Some(remedy);
        }
    }
    None
}

/// Returns whether cargo's output says that it couldn't reach a registry.
pub(crate) fn is_offline(text: &str) -> bool {
    const SIGNS: [&str; 6] = [
        "Could not resolve host",
        "failed to download",
        "failed to get",
        "Unable to update",
        "network",
        "offline mode",
    ];
    SIGNS.iter().any(|sign| text.contains(sign))
}

/// How to install the linker that rustc needs.
pub const INSTALL_C_TOOLCHAIN: &str = if cfg!(windows) {
    "install the Visual Studio Build Tools with the \"Desktop development with C++\" workload, from \
     https://visualstudio.microsoft.com/visual-cpp-build-tools/"
} else {
    "install a C toolchain (Debian: `apt install gcc`; Fedora: `dnf install gcc`; macOS: \
     `xcode-select --install`)"
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_killed_go_linker_suggests_low_memory() {
        let output = "kit/runtests: /go/pkg/tool/linux_amd64/link: signal: killed";
        assert!(remedy(output).unwrap().contains("memory"));
    }
}
