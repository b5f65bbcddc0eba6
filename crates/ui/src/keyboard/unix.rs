//! Reads input directly from a Unix terminal. The crossterm reader loses keys that arrive together
//! with a resize, and it spins when the terminal is closed.

use std::io;
use std::time::Duration;

use rustix::io::Errno;
use rustix::stdio::stdin;

use super::burst::Burst;
use super::decode;

/// How long to wait for the rest of an escape sequence, which a network connection may split.
const ESCAPE_PAUSE: Duration = Duration::from_millis(30);

/// Reads keys until the input pauses.
pub(super) fn read_burst() -> io::Result<Burst> {
    let mut burst = Burst::default();
    let mut bytes = Vec::new();
    let mut buffer = [0; 1024];
    loop {
        match rustix::io::read(stdin(), &mut buffer) {
            Ok(0) => return Err(io::ErrorKind::UnexpectedEof.into()),
            Ok(read) => bytes.extend_from_slice(&buffer[..read]),
            // Another program may have left the terminal in nonblocking mode.
            Err(Errno::INTR | Errno::AGAIN) => {}
            Err(error) => return Err(error.into()),
        }

        let is_complete = false;
        decode::extend(&mut burst, &mut bytes, is_complete);

        // Bytes that are left over may be the start of an escape sequence.
        let pause = if bytes.is_empty() {
            burst.pause()
        } else {
            burst.pause().max(ESCAPE_PAUSE)
        };
        if !wait_for_input(pause) {
            let is_complete = true;
            decode::extend(&mut burst, &mut bytes, is_complete);
            return Ok(burst);
        }
    }
}

#[cfg(not(target_vendor = "apple"))]
fn wait_for_input(timeout: Duration) -> bool {
    use rustix::event::{PollFd, PollFlags, Timespec, poll};

    let timeout = Timespec::try_from(timeout).unwrap_or_default();
    let mut terminal = [PollFd::from_borrowed_fd(stdin(), PollFlags::IN)];
    rustix::io::retry_on_intr(|| poll(&mut terminal, Some(&timeout))).is_ok_and(|ready| ready > 0)
}

/// `poll` doesn't work on terminals on macOS.
#[cfg(target_vendor = "apple")]
fn wait_for_input(timeout: Duration) -> bool {
    let start = std::time::Instant::now();
    while !rustix::io::ioctl_fionread(stdin()).is_ok_and(|bytes| bytes > 0) {
        if start.elapsed() >= timeout {
            return false;
        }
        std::thread::sleep(Duration::from_millis(2));
    }
    true
}
