//! The receiving half of a client.

use std::io::{BufRead, Read};
use std::net::TcpStream;
use std::time::{Duration, Instant};

use subprocess::{PATIENCE, Wait, record_received, record_timeout, report};
use test_events::Kind;

use crate::bytes::show_evidence;
use crate::client::is_temporary;
use crate::patience::patience;
use crate::transcript::{Action, Extent};
use crate::{Client, show};

/// A client stops reading once it has buffered this much, so that endless output can't exhaust memory.
const MAX_BUFFERED_BYTES: usize = 128 * 1024 * 1024;

/// While bytes keep arriving, a read may last up to this many times its patience.
const PATIENCE_FACTOR: u32 = 4;

/// A read only outlasts [`PATIENCE`] if at least this much has arrived, because less is no work to send.
const LARGE_BYTES: usize = 64 * 1024;

/// Most reads end sooner than this, and so don't pay for describing their wait.
const QUICK_READ: Duration = Duration::from_millis(10);

/// A parser that takes this long isn't called for every chunk, which would take quadratic time.
const SLOW_PARSE: Duration = Duration::from_millis(10);

/// A server that logs this much in the second half of a read that times out is stuck in a loop.
const LOG_FLOOD_BYTES: u64 = 256 * 1024;
const LOG_FLOOD_LINES: usize = 2_000;

const ENDLESS_RESPONSE: &str = "the server doesn't stop sending";
const ENDLESS_LOG: &str = "the server doesn't stop writing to its log. Is it stuck in a loop?";

/// Takes the place of the bytes in a report if there are none.
pub(crate) const NOTHING_RECEIVED: &str = "nothing";

/// Describes what a read is waiting for, if the test doesn't.
const RESPONSE: &str = "a response";

/// How many matching bytes are shown before the first difference.
const CONTEXT_BYTES: usize = 20;

/// A parser's result: a value and the number of bytes that it used, `None` if the input is incomplete, or
/// what is wrong with the input. An error becomes part of a failure message, so it shouldn't quote the input.
pub type Parsed<T> = Result<Option<(T, usize)>, String>;

/// The reason why a read returned no value.
#[derive(Debug, PartialEq, Eq)]
pub enum ReadError {
    /// The server closed or reset the connection.
    Closed,
    /// The input was still incomplete at the deadline.
    TimedOut,
    /// The parser rejected the input.
    Invalid(String),
}

/// What a read is waiting for.
#[derive(Clone, Copy)]
enum Awaited<'a> {
    /// Data with this description.
    Data(&'a str),
    End,
    /// Nothing, because the test passes if the time runs out.
    Silence,
}

/// The bytes that have arrived, and that no read has returned yet.
#[derive(Default)]
pub(crate) struct Inbox {
    bytes: Vec<u8>,
    start: usize,
    has_ended: bool,
    is_reading_message: bool,
    /// Whether the last [`Client::try_read_with`] timed out.
    has_timed_out: bool,
    /// A test that keeps retrying it is waiting, although each attempt is short.
    retries: Option<Wait>,
    /// The messages that the current attempt of [`Client::poll`] has read.
    pub(crate) polled: Option<Vec<u8>>,
}

impl Inbox {
    /// Reads once, and returns whether any bytes arrived.
    pub(crate) fn fill(&mut self, mut stream: &TcpStream) -> bool {
        if self.start > self.bytes.len() / 2 {
            self.bytes.drain(..self.start);
            self.start = 0;
        }
        if self.has_ended || self.is_full() {
            return false;
        }
        let mut chunk = [0; 64 * 1024];
        match stream.read(&mut chunk) {
            Ok(count @ 1..) => {
                self.bytes.extend_from_slice(&chunk[..count]);
                return true;
            }
            Err(error) if is_temporary(&error) => {}
            _ => self.has_ended = true,
        }
        false
    }

    fn is_full(&self) -> bool {
        self.bytes.len() - self.start >= MAX_BUFFERED_BYTES
    }
}

/// What the server did after half of [`PATIENCE`] had passed in a read.
#[derive(Default)]
struct LateActivity {
    /// The size of its log at that time, in bytes and in lines.
    log_start: Option<(u64, usize)>,
    /// Whether it added to a response that it had already begun.
    has_sent: bool,
}

impl LateActivity {
    /// Explains a timeout, if the server was still writing.
    fn endless_output(&self, client: &Client) -> Option<&'static str> {
        if self.has_sent {
            return Some(ENDLESS_RESPONSE);
        }
        let (start, (bytes, lines)) = (self.log_start?, client.log_size());
        (bytes - start.0 >= LOG_FLOOD_BYTES || lines - start.1 >= LOG_FLOOD_LINES)
            .then_some(ENDLESS_LOG)
    }
}

impl Client {
    /// Returns the bytes that have arrived but haven't been consumed. It doesn't read from the socket.
    pub fn unread(&self) -> &[u8] {
        &self.inbox.bytes[self.inbox.start..]
    }

    /// Checks that the next bytes are `expected`, and fails as soon as one differs.
    #[track_caller]
    pub fn expect(&mut self, expected: impl AsRef<[u8]>) {
        self.expect_as(&show(&expected), expected);
    }

    /// Like [`Client::expect`], but the failure message says "expected `what`".
    #[track_caller]
    pub fn expect_as(&mut self, what: &str, expected: impl AsRef<[u8]>) {
        let (expected, mut checked) = (expected.as_ref(), 0);
        let outcome = self.read(Awaited::Data(what), None, |bytes| {
            let end = bytes.len().min(expected.len());
            if bytes[checked..end] != expected[checked..end] {
                return Err("received something else".into());
            }
            checked = end;
            Ok((end == expected.len()).then_some(((), end)))
        });
        let Err(error) = outcome else { return };
        let pairs = self.unread().iter().zip(expected);
        let same = pairs.take_while(|(one, other)| one == other).count();
        let skipped = if same > 2 * CONTEXT_BYTES {
            // The end of the previous line would only push the difference out of sight.
            let context = &expected[same - CONTEXT_BYTES..same];
            let line = context.iter().rev().take_while(|byte| **byte != b'\n');
            same - line.count()
        } else {
            0
        };
        let mut details = vec![
            ("Expected:", show_evidence(&expected[skipped..])),
            ("Received:", self.show_unread(skipped)),
        ];
        if skipped > 0 {
            details.push((
                "",
                format!("(both without the first {skipped} bytes, which match)"),
            ));
        }
        self.fail_to_read(what, &error, &details)
    }

    /// Returns the next `count` bytes. `what` describes them, as in "ann expected `what`".
    #[track_caller]
    pub fn read_exact(&mut self, what: &str, count: usize) -> Vec<u8> {
        self.read_with(what, |bytes| {
            Ok(bytes.get(..count).map(|it| (it.into(), count)))
        })
    }

    /// Returns the bytes up to and including `delimiter`.
    #[track_caller]
    pub fn read_until(&mut self, what: &str, delimiter: impl AsRef<[u8]>) -> Vec<u8> {
        let (delimiter, mut from) = (delimiter.as_ref(), 0);
        self.read_with(what, |bytes| {
            let end = end_of(delimiter, bytes, from);
            from = bytes.len();
            Ok(end.map(|end| (bytes[..end].into(), end)))
        })
    }

    /// Calls `parse` with all the unread bytes whenever more have arrived, until it returns a value. The
    /// failure message is "NAME expected `what`, but ...", which ends with the parser's error if it has one.
    #[track_caller]
    pub fn read_with<T>(&mut self, what: &str, parse: impl FnMut(&[u8]) -> Parsed<T>) -> T {
        self.read_explained(what, parse, |_| None)
    }

    /// Like [`Client::read_with`]. If the read fails, `explain` gets the unread bytes, and can describe
    /// the part that is wrong for the report.
    #[track_caller]
    pub fn read_explained<T>(
        &mut self,
        what: &str,
        parse: impl FnMut(&[u8]) -> Parsed<T>,
        explain: impl FnOnce(&[u8]) -> Option<String>,
    ) -> T {
        let error = match self.read(Awaited::Data(what), None, parse) {
            Ok(value) => return value,
            Err(error) => error,
        };

        let unread = self.show_unread(0);
        let details = match explain(self.unread()) {
            Some(part) => vec![("Received:", part), ("Response:", unread)],
            None => vec![("Received:", unread)],
        };
        self.fail_to_read(what, &error, &details)
    }

    /// Like [`Client::read_with`], for one whole message. A replay script then reads a message too, instead
    /// of the same number of bytes. `framing` is Python source that defines `message_end(buffer)`, which
    /// returns the length of the first message, or `None` if it's incomplete.
    #[track_caller]
    pub fn read_message<T>(
        &mut self,
        what: &str,
        framing: &'static str,
        parse: impl FnMut(&[u8]) -> Parsed<T>,
    ) -> T {
        self.recorder.transcript().define(framing);
        self.inbox.is_reading_message = true;
        let value = self.read_with(what, parse);
        self.inbox.is_reading_message = false;
        value
    }

    /// Like [`Client::read_with`], but waits for at most `limit`, and never fails the test.
    pub fn try_read_with<T>(
        &mut self,
        limit: Duration,
        parse: impl FnMut(&[u8]) -> Parsed<T>,
    ) -> Result<T, ReadError> {
        let outcome = self.read(Awaited::Data(RESPONSE), Some(limit), parse);

        let is_retry = self.inbox.has_timed_out;
        self.inbox.has_timed_out = matches!(outcome, Err(ReadError::TimedOut));
        if !self.inbox.has_timed_out {
            self.inbox.retries = None;
        } else if is_retry && self.inbox.retries.is_none() {
            let expected = format!("{} to receive {RESPONSE}", self.name());
            self.inbox.retries = Some(self.begin_wait(&expected, patience().saturating_sub(limit)));
        }
        outcome
    }

    /// Returns everything until the server closes or resets the connection.
    #[track_caller]
    pub fn read_to_end(&mut self) -> Vec<u8> {
        self.wait_for_end(|_| Ok(None));
        let rest = self.unread().to_vec();
        self.consume(rest.len());
        self.record(Action::SeeEnd);
        rest
    }

    /// Checks that the server closes or resets the connection without sending anything else.
    #[track_caller]
    pub fn expect_end(&mut self) {
        self.wait_for_end(reject_anything);
        self.record(Action::SeeEnd);
    }

    /// Checks that the connection stays open for `duration`, and that nothing arrives.
    #[track_caller]
    pub fn expect_silence(&mut self, duration: Duration) {
        match self.read(Awaited::Silence, Some(duration), reject_anything) {
            Ok(()) | Err(ReadError::TimedOut) => self.record(Action::Wait(duration)),
            Err(error) => self.fail_to_read(
                "an open connection with no data yet",
                &error,
                &[("Received:", self.show_unread(0))],
            ),
        }
    }

    #[track_caller]
    fn wait_for_end(&mut self, parse: fn(&[u8]) -> Parsed<()>) {
        match self.read(Awaited::End, None, parse) {
            Ok(()) | Err(ReadError::Closed) => {}
            Err(error) => {
                let details = [("Received:", self.show_unread(0))];
                self.fail_to_read("the server to close the connection", &error, &details)
            }
        }
    }

    /// Without a `limit`, this waits for as long as the server makes progress, within reason.
    fn read<T>(
        &mut self,
        awaited: Awaited<'_>,
        limit: Option<Duration>,
        mut parse: impl FnMut(&[u8]) -> Parsed<T>,
    ) -> Result<T, ReadError> {
        let (start, mut is_last) = (Instant::now(), false);
        let mut activity = LateActivity::default();
        let mut wait = None;
        loop {
            let parse_start = Instant::now();
            if let Some((value, count)) = parse(self.unread()).map_err(ReadError::Invalid)? {
                drop(wait);
                self.consume(count);
                return Ok(value);
            }
            if self.inbox.is_full() {
                return Err(ReadError::Invalid(ENDLESS_RESPONSE.into()));
            }
            let (idle_since, had_begun) = (Instant::now(), !self.unread().is_empty());
            loop {
                if self.inbox.has_ended {
                    return Err(ReadError::Closed);
                } else if is_last {
                    let problem = activity.endless_output(self).filter(|_| limit.is_none());
                    return Err(problem.map_or(ReadError::TimedOut, |problem| {
                        record_timeout();
                        ReadError::Invalid(problem.into())
                    }));
                }
                if start.elapsed() >= PATIENCE / 2 {
                    activity.log_start.get_or_insert_with(|| self.log_size());
                }
                // Read the clock first, so that the last attempt happens after the deadline.
                is_last = start.elapsed() >= limit.unwrap_or_else(|| self.longest_read());
                let is_idle = limit.is_none() && idle_since.elapsed() >= patience();
                if start.elapsed() >= QUICK_READ {
                    let remaining = self.remaining(limit, start, idle_since);
                    self.update_wait(&mut wait, awaited, remaining);
                }
                self.stream.set_nonblocking(is_last).ok();
                if self.inbox.fill(&self.stream) {
                    break;
                }
                is_last |= is_idle;
            }
            activity.has_sent = activity.log_start.is_some() && had_begun;
            let parse_time = idle_since - parse_start;
            if parse_time >= SLOW_PARSE && self.unread().len() >= LARGE_BYTES {
                while idle_since.elapsed() < parse_time && self.inbox.fill(&self.stream) {}
            }
        }
    }

    /// Returns how much longer a read lasts if nothing more arrives.
    fn remaining(&self, limit: Option<Duration>, start: Instant, idle_since: Instant) -> Duration {
        if let Some(limit) = limit {
            return limit.saturating_sub(start.elapsed());
        }

        let while_idle = patience().saturating_sub(idle_since.elapsed());
        while_idle.min(self.longest_read().saturating_sub(start.elapsed()))
    }

    /// Begins or updates the report of a read that is taking a while.
    fn update_wait(&self, wait: &mut Option<Wait>, awaited: Awaited<'_>, remaining: Duration) {
        if wait.is_none() {
            let name = self.name();
            let expected = match awaited {
                Awaited::Data(what) => format!("{name} to receive {what}"),
                Awaited::End => format!("the server to close its connection to {name}"),
                Awaited::Silence => return,
            };
            *wait = Some(self.begin_wait(&expected, remaining));
        }

        if let Some(wait) = wait {
            wait.set_remaining(remaining);
            record_received(|| match self.unread() {
                [] => "nothing".into(),
                bytes => show(bytes),
            });
        }
    }

    /// Returns how long a read may last while bytes keep arriving.
    fn longest_read(&self) -> Duration {
        let is_large = self.unread().len() >= LARGE_BYTES;
        let longest = if is_large { 2 * PATIENCE } else { PATIENCE };
        longest.min(patience() * PATIENCE_FACTOR)
    }

    fn consume(&mut self, count: usize) {
        if count > 0 {
            let extent = if self.inbox.is_reading_message {
                Extent::Message
            } else {
                Extent::Bytes(count)
            };
            let excerpt = show(&self.unread()[..count]);
            // A test that polls the server shows the latest response while it waits.
            record_received(|| excerpt.clone());
            self.record(Action::Receive(extent, excerpt));
            let inbox = &mut self.inbox;
            if let Some(polled) = inbox.polled.as_mut().filter(|_| inbox.is_reading_message) {
                polled.extend_from_slice(&inbox.bytes[inbox.start..][..count]);
            }
            inbox.start += count;
        }
    }

    fn show_unread(&self, skipped: usize) -> String {
        let text = match &self.unread()[skipped..] {
            [] => NOTHING_RECEIVED.into(),
            bytes => show_evidence(bytes),
        };
        let end = if self.inbox.has_ended {
            ", then the end of the stream"
        } else {
            ""
        };
        text + end
    }

    #[track_caller]
    fn fail_to_read(&self, what: &str, error: &ReadError, details: &[(&str, String)]) -> ! {
        self.recorder.transcript().has_failed_to_read = true;
        // If part of a response has arrived, it says more than the server's stacks would.
        let is_silent = *error == ReadError::TimedOut && self.unread().is_empty();
        let is_looping =
            matches!(error, ReadError::Invalid(it) if it == ENDLESS_LOG || it == ENDLESS_RESPONSE);
        if is_silent || is_looping {
            self.record_hang();
        }

        let describe = |outcome: &str| format!("{} expected {what}, but {outcome}", self.name());
        let message = match error {
            ReadError::Closed => {
                Kind::ClosedConnection.of(describe("the server closed the connection"))
            }
            ReadError::Invalid(problem) if is_looping => report::flood(&describe(problem)),
            ReadError::Invalid(problem) => describe(problem),
            ReadError::TimedOut => {
                record_timeout();
                Kind::Timeout.of(describe("timed out"))
            }
        };
        self.fail_with(&message, details)
    }
}

fn reject_anything(bytes: &[u8]) -> Parsed<()> {
    match bytes {
        [] => Ok(None),
        _ => Err("received more data".into()),
    }
}

/// Returns the offset after the first `delimiter` that ends beyond `from`. It uses the standard library's
/// search, which is fast even in an unoptimized build.
fn end_of(delimiter: &[u8], bytes: &[u8], from: usize) -> Option<usize> {
    let (last, mut rest) = (*delimiter.last()?, &bytes[from..]);
    while rest.skip_until(last).ok()? > 0 {
        let end = bytes.len() - rest.len();
        if bytes[..end].ends_with(delimiter) {
            return Some(end);
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_delimiter_is_found_across_reads() {
        assert_eq!(end_of(b"\r\n", b"a\nb\r", 0), None);
        assert_eq!(end_of(b"\r\n", b"a\nb\r\nc\r\n", 4), Some(5));
    }
}
