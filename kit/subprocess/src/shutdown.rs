//! Decides whether a service that was asked to shut down has exited cleanly.

use std::process::ExitStatus;

use crate::signal::Signal;

/// A signal that was sent to the service's main process.
#[derive(Clone, Copy)]
pub(crate) struct Shutdown {
    pub(crate) signal: Signal,
    pub(crate) pid: u32,
    pub(crate) has_handler: bool,
    /// Whether the start command is another process, whose exit status is the only one we can read.
    pub(crate) is_wrapped: bool,
}

impl Shutdown {
    /// Returns whether the service handled the signal and then raised it again, as uvicorn does.
    fn was_raised_again(self, status: ExitStatus) -> bool {
        // This is how a shell or the JVM reports an exit that a signal caused.
        let is_relayed = status.code() == Some(128 + self.signal.number());
        self.has_handler && (self.signal.caused(status) || is_relayed)
    }
}

/// Returns what is wrong with an exit. `status` is `None` if the start command is still running.
pub(crate) fn problem(status: Option<ExitStatus>, shutdown: Option<Shutdown>) -> Option<String> {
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
    fn dying_of_the_signal_is_clean_only_after_handling_it() {
        let check = |raw, has_handler, is_wrapped| {
            let shutdown = Shutdown {
                signal: Signal::Term,
                pid: 0,
                has_handler,
                is_wrapped,
            };
            problem(Some(ExitStatus::from_raw(raw)), Some(shutdown))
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
