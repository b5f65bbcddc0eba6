//! Checks about time that a correct server passes on a machine of any speed.
//!
//! "Too early" is certain, because the test reads its clock before the server starts a timer and after
//! the timer has fired. "Too late" may be the machine's fault, so it only counts after several attempts.

use std::thread;
use std::time::{Duration, Instant};

use subprocess::poll_for;
use tcp_tests::{Client, ReadError, Server, patience};

use crate::{Response, Site};

/// The first timeout that [`with_timeout`] tries. Tests that use it can share a server.
pub const SHORT_TIMEOUT_MS: u64 = 150;

/// The timeouts that [`with_timeout`] tries, in milliseconds.
const TIMEOUTS: [u64; 3] = [SHORT_TIMEOUT_MS, 700, 3200];

/// Timers and clocks are rounded, and an event loop reads its clock before it handles an event.
const EARLY_PERCENT: u32 = 80;

/// How long a lingering close lasts, according to the statement.
const LINGER: Duration = Duration::from_secs(2);

/// What a client saw next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Seen {
    /// A response with this status.
    Status(u16),
    /// The end of the stream.
    Closed,
    /// No complete response.
    Nothing,
}

/// Waits up to `limit` for a response or for the end of the stream.
#[track_caller]
pub fn watch(client: &mut Client, limit: Duration) -> Seen {
    match client.try_read_with(limit, |bytes| Response::parse(bytes, false)) {
        Ok(response) => Seen::Status(response.status),
        Err(ReadError::Closed) => Seen::Closed,
        Err(ReadError::TimedOut) => Seen::Nothing,
        Err(ReadError::Invalid(problem)) => client.fail(&problem),
    }
}

/// Lets time pass while no client sends or reads.
pub fn pause(duration: Duration) {
    thread::sleep(duration);
}

/// Calls `attempt` with a server whose setting `name` is a short timeout. While that returns
/// `false`, it tries again with a longer timeout. In the end, the test fails with `message`.
#[track_caller]
pub fn with_timeout(name: &str, message: &str, mut attempt: impl FnMut(&Server, Duration) -> bool) {
    for (index, milliseconds) in TIMEOUTS.into_iter().enumerate() {
        let server = Site::shared_with(&[(name, milliseconds)]);
        if attempt(&server, Duration::from_millis(milliseconds)) {
            return;
        } else if index + 1 == TIMEOUTS.len() {
            server.fail(message);
        }
    }
}

/// Checks that a timeout which has just fired, and which began after `start`, wasn't early.
#[track_caller]
pub fn expect_not_early(client: &Client, start: Instant, timeout: Duration) {
    let elapsed = start.elapsed();
    if elapsed < timeout * EARLY_PERCENT / 100 {
        let times = format!("{} of {} ms", elapsed.as_millis(), timeout.as_millis());
        let message = format!("the server gave up on {} before the timeout", client.name());
        client.fail_with(&message, &[("Waited:", times)]);
    }
}

/// Keeps sending after the end of the stream, until the server closes its socket. That must happen
/// neither right away nor never. `start` is a time before the last request was sent.
#[track_caller]
pub fn expect_lingering_close(client: &mut Client, start: Instant) {
    let limit = LINGER + patience();
    if poll_for("the lingering close to end", limit, || {
        is_reset(client).then_some(())
    })
    .is_none()
    {
        client.fail("the lingering close never ends while the client keeps sending");
    }
    expect_lingered(client, start);
}

/// A quick version of [`expect_lingering_close`], which only notices a socket that is already closed.
#[track_caller]
pub fn expect_no_early_reset(client: &mut Client, start: Instant) {
    // The first write provokes the reset, and the second one notices it.
    if is_reset(client) || is_reset(client) {
        expect_lingered(client, start);
    }
}

fn is_reset(client: &mut Client) -> bool {
    client.send_without_reading("x", patience()) == 0
}

#[track_caller]
fn expect_lingered(client: &Client, start: Instant) {
    if start.elapsed() < LINGER / 2 {
        client.fail("expected a lingering close, but the server reset the connection right away");
    }
}
