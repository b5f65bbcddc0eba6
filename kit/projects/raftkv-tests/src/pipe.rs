//! Timeouts for pipes, which the standard library lacks.
//!
//! A thread for each pipe would double the context switches per event, and on a busy machine those take
//! most of a run's time. On Windows, where stages are skipped, pipes block without a limit.

use std::io::{ErrorKind, Read};

#[cfg(unix)]
pub(crate) use unix::{set_nonblocking, wait};

/// No pipe holds more than this.
const CAPACITY: u64 = 1 << 20;

/// Appends what is in a nonblocking pipe to `bytes`, and returns how much that was. At the end of the
/// stream, the pipe becomes `None`.
pub(crate) fn drain(pipe: &mut Option<impl Read>, bytes: &mut Vec<u8>) -> usize {
    let before = bytes.len();
    pipe.take_if(|pipe| match pipe.take(CAPACITY).read_to_end(bytes) {
        Ok(count) => count == 0,
        Err(error) => error.kind() != ErrorKind::WouldBlock,
    });
    bytes.len() - before
}

#[cfg(unix)]
mod unix {
    use std::os::fd::AsRawFd;
    use std::process::{ChildStderr, ChildStdin, ChildStdout};
    use std::time::Duration;

    /// Makes reads and writes fail with `WouldBlock` instead of waiting.
    pub fn set_nonblocking(pipe: &impl AsRawFd) {
        // SAFETY: The descriptor is open, and this call takes no pointer.
        unsafe { libc::fcntl(pipe.as_raw_fd(), libc::F_SETFL, libc::O_NONBLOCK) };
    }

    /// Waits for at most `limit`, until one of the pipes is usable or its other end is closed.
    pub fn wait(
        stdin: Option<&ChildStdin>,
        stdout: Option<&ChildStdout>,
        stderr: Option<&ChildStderr>,
        limit: Duration,
    ) {
        let mut requests = [
            (stdin.map(AsRawFd::as_raw_fd), libc::POLLOUT),
            (stdout.map(AsRawFd::as_raw_fd), libc::POLLIN),
            (stderr.map(AsRawFd::as_raw_fd), libc::POLLIN),
        ]
        .map(|(fd, events)| libc::pollfd {
            // `poll` ignores a negative descriptor.
            fd: fd.unwrap_or(-1),
            events,
            revents: 0,
        });
        let (count, limit) = (
            requests.len() as libc::nfds_t,
            limit.as_millis() as libc::c_int,
        );
        // SAFETY: The pointer is to `count` values, which outlive the call.
        unsafe { libc::poll(requests.as_mut_ptr(), count, limit) };
    }
}

#[cfg(not(unix))]
pub(crate) fn set_nonblocking<T>(_: &T) {}

#[cfg(not(unix))]
pub(crate) fn wait<I, O, E>(_: I, _: O, _: E, _: std::time::Duration) {}
