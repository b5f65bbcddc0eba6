//! Signals.

use std::process::{Command, ExitStatus};

/// A request to shut down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Signal {
    /// SIGTERM, which process managers send.
    Term,
    /// SIGINT, which Ctrl-C sends.
    Int,
    /// SIGKILL (`kill -9`), which a process can't handle.
    Kill,
}

impl Signal {
    /// Returns the name, such as `SIGTERM`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Term => "SIGTERM",
            Self::Int => "SIGINT",
            Self::Kill => "SIGKILL",
        }
    }

    /// Returns the number that POSIX assigns to the signal.
    pub(crate) fn number(self) -> i32 {
        match self {
            Self::Term => 15,
            Self::Int => 2,
            Self::Kill => 9,
        }
    }

    #[cfg(unix)]
    pub(crate) fn caused(self, status: ExitStatus) -> bool {
        std::os::unix::process::ExitStatusExt::signal(&status) == Some(self.number())
    }

    #[cfg(not(unix))]
    pub(crate) fn caused(self, _status: ExitStatus) -> bool {
        false
    }

    #[cfg(unix)]
    pub(crate) fn send(self, pid: u32) {
        // SAFETY: `kill` takes no pointers.
        unsafe { libc::kill(pid.cast_signed(), self.number()) };
    }

    #[cfg(not(unix))]
    pub(crate) fn send(self, _pid: u32) {}
}

#[cfg(unix)]
pub(crate) fn suspend(pid: u32) {
    // SAFETY: `kill` takes no pointers.
    unsafe { libc::kill(pid.cast_signed(), libc::SIGSTOP) };
}

#[cfg(not(unix))]
pub(crate) fn suspend(_pid: u32) {}

#[cfg(unix)]
fn stack_signal() -> Option<i32> {
    let variable = std::env::var("BACKLINGS_STACK_SIGNAL").ok()?;
    variable.parse().ok().filter(|it| (1..32).contains(it))
}

/// Returns whether the program keeps running after it has written its stacks. Python does, but Go exits.
#[cfg(unix)]
pub(crate) fn are_stacks_harmless() -> bool {
    stack_signal() == Some(libc::SIGURG)
}

#[cfg(not(unix))]
pub(crate) fn are_stacks_harmless() -> bool {
    false
}

/// Asks for the stacks of those processes that handle the signal. Returns whether there are any.
#[cfg(unix)]
pub(crate) fn request_stacks(pids: &[u32]) -> bool {
    let Some(number) = stack_signal() else {
        return false;
    };

    let mut has_asked = false;
    for &pid in pids {
        if crate::system::handles(pid, number) == Some(true) {
            // SAFETY: `kill` takes no pointers.
            unsafe { libc::kill(pid.cast_signed(), number) };
            has_asked = true;
        }
    }
    has_asked
}

#[cfg(not(unix))]
pub(crate) fn request_stacks(_pids: &[u32]) -> bool {
    false
}

/// Restores the default action for SIGINT, which a shell's background jobs inherit as ignored.
#[cfg(unix)]
pub(crate) fn reset_sigint(command: &mut Command) {
    use std::os::unix::process::CommandExt;
    // SAFETY: `signal` is async-signal-safe, so it may be called between `fork` and `exec`.
    unsafe {
        command.pre_exec(|| {
            libc::signal(libc::SIGINT, libc::SIG_DFL);
            Ok(())
        });
    }
}

#[cfg(not(unix))]
pub(crate) fn reset_sigint(_command: &mut Command) {}
