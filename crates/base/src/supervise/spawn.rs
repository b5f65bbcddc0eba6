//! Spawns processes, and can pause spawning while backlings suspends itself.
//!
//! A new child belongs to our process group until it calls `exec`, and the spawning thread waits
//! for that call. A signal that stops the group in between also stops the child, and the thread
//! would then wait forever. To prevent this, nothing is spawned while the group is being stopped.

use std::io;
use std::process::{Child, Command, Output, Stdio};
use std::sync::{PoisonError, RwLock};

use super::process_log::LoggedProcess;

static SPAWN_LOCK: RwLock<()> = RwLock::new(());

/// Spawns a process, and logs its PID. Logging its end is up to the caller.
///
/// # Errors
/// See [`Command::spawn`].
pub fn start(command: &mut Command) -> io::Result<Child> {
    let logged = LoggedProcess::command(command);
    let child = start_unlogged(command);

    match &child {
        Ok(child) => logged.result(format_args!("running as PID {}", child.id())),
        Err(error) => logged.result(format_args!("failed ({error})")),
    }

    child
}

/// Spawns the process of a job, which the supervisor logs itself.
pub(super) fn start_unlogged(command: &mut Command) -> io::Result<Child> {
    let _shared = SPAWN_LOCK.read().unwrap_or_else(PoisonError::into_inner);
    command.spawn()
}

/// Runs a process with no input and returns its output. It may take any time, unlike a
/// [`probe`](super::probe()).
///
/// # Errors
/// See [`Command::output`].
pub fn output(command: &mut Command) -> io::Result<Output> {
    capture(command.stdin(Stdio::null()), Child::wait_with_output)
}

/// Runs a process with its output in pipes, which `wait` reads, and logs its result.
pub(super) fn capture(
    command: &mut Command,
    wait: impl FnOnce(Child) -> io::Result<Output>,
) -> io::Result<Output> {
    command.stdout(Stdio::piped()).stderr(Stdio::piped());

    let logged = LoggedProcess::command(command);
    let output = start_unlogged(command).and_then(wait);

    match &output {
        Ok(output) => logged.result(output.status),
        Err(error) => logged.result(format_args!("failed ({error})")),
    }

    output
}

/// Runs `work` while no process is being spawned.
pub fn with_spawns_paused<T>(work: impl FnOnce() -> T) -> T {
    let _exclusive = SPAWN_LOCK.write().unwrap_or_else(PoisonError::into_inner);
    work()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::thread;

    #[test]
    fn nothing_spawns_while_paused() {
        let started = AtomicBool::new(false);
        thread::scope(|scope| {
            with_spawns_paused(|| {
                scope.spawn(|| {
                    let version = output(Command::new("rustc").arg("--version"));
                    started.store(true, Ordering::SeqCst);
                    assert!(version.is_ok_and(|output| output.status.success()));
                });
                assert!(SPAWN_LOCK.try_read().is_err());
                assert!(!started.load(Ordering::SeqCst));
            });
        });
        assert!(started.load(Ordering::SeqCst));
    }
}
