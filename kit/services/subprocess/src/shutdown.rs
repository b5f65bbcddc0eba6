//! Decides whether a service that was asked to shut down has exited cleanly.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitStatus;

use crate::signal::Signal;

/// A signal that was sent to the service's main process.
pub(crate) struct Shutdown {
    pub(crate) signal: Signal,
    pub(crate) pid: u32,
    pub(crate) has_handler: bool,
    pub(crate) executable: Option<PathBuf>,
    /// Whether the start command is another process, whose exit status is the only one we can read.
    pub(crate) is_wrapped: bool,
}

impl Shutdown {
    /// Returns whether the service handled the signal and then raised it again, as uvicorn does.
    fn was_raised_again(&self, status: ExitStatus) -> bool {
        // This is how a shell or the JVM reports an exit that a signal caused.
        let is_relayed = status.code() == Some(128 + self.signal.number());
        self.has_handler
            && (self.signal.caused(status) || is_relayed)
            && !self
                .executable
                .as_deref()
                .is_some_and(is_go_without_handlers)
    }
}

/// Go's runtime catches every signal, and raises it again unless the program has asked for it. Even a
/// stripped executable has the names of its functions, which show whether it can ask.
fn is_go_without_handlers(executable: &Path) -> bool {
    let bytes = fs::read(executable).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    text.contains("runtime.dieFromSignal") && !text.contains("os/signal.Notify")
}

/// Returns what is wrong with an exit. `status` is `None` if the start command is still running.
pub(crate) fn problem(status: Option<ExitStatus>, shutdown: Option<&Shutdown>) -> Option<String> {
    let is_clean = |status: ExitStatus| {
        status.success() || shutdown.is_some_and(|it| it.was_raised_again(status))
    };
    if status.is_some_and(is_clean) {
        return None;
    }
    let outcome = match status.map(|status| status.code()) {
        Some(Some(code)) => format!("got status {code}"),
        Some(None) => "but the signal killed it".into(),
        None => "but it's still running".into(),
    };
    let caveat = if status.is_some() && shutdown.is_some_and(|it| it.is_wrapped) {
        ". The start command is a wrapper, which may hide the service's own exit status. Start the \
         service directly in backlings.toml, or with `exec` in a script."
    } else {
        ""
    };
    Some(format!(
        "expected the service to exit with status 0, {outcome}{caveat}"
    ))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;
    use std::os::unix::process::ExitStatusExt;

    #[test]
    fn gos_own_handler_does_not_count() {
        let dir = crate::TempDir::create();
        let path = dir.path().join("service");
        for (functions, expected) in [
            ("runtime.dieFromSignal\0", true),
            ("runtime.dieFromSignal\0os/signal.Notify\0", false),
            ("Py_Main\0", false),
        ] {
            fs::write(&path, functions).unwrap();
            assert_eq!(is_go_without_handlers(&path), expected, "{functions}");
        }
    }

    #[test]
    fn dying_of_the_signal_is_clean_only_after_handling_it() {
        let check = |raw, has_handler, is_wrapped| {
            let shutdown = Shutdown {
                signal: Signal::Term,
                pid: 0,
                has_handler,
                executable: None,
                is_wrapped,
            };
            problem(Some(ExitStatus::from_raw(raw)), Some(&shutdown))
        };
        assert_eq!(check(libc::SIGTERM, true, false), None);
        assert_eq!(check(143 << 8, true, true), None);
        assert!(check(libc::SIGTERM, false, false).is_some());
        assert!(check(libc::SIGABRT, true, false).is_some());
        assert!(
            check(143 << 8, false, false)
                .unwrap()
                .ends_with("status 143")
        );
        assert!(check(1 << 8, true, true).unwrap().contains("wrapper"));
    }
}
