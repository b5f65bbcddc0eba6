//! A TCP test client that prints a transcript on failure.

use std::fmt::{self, Write as _};
use std::io::{self, ErrorKind, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use test_events::Kind;

use crate::bytes::{difference, find};
use crate::gate::left;
use crate::{DEADLINE, give_up, patience, show};

/// The number of transcript entries shown in a message.
const SHOWN: usize = 30;

/// A loopback TCP client. Every blocking call times out after [`DEADLINE`]. On failure it panics
/// with the expected and actual data, a transcript of the connection and a hint.
///
/// It also implements [`Read`] and [`Write`] for libraries that need a stream. Those methods report
/// a timeout as [`ErrorKind::TimedOut`].
pub struct Client {
    name: String,
    stream: TcpStream,
    /// Bytes received but not yet consumed.
    ahead: Vec<u8>,
    ended: Option<End>,
    talk: Vec<(Side, Vec<u8>)>,
    deadline: Duration,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Sent,
    Received,
}

/// The reason a read returned no more data.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum End {
    Closed,
    Reset,
    Late,
}

impl Client {
    /// Connects to `to`. `name` identifies the client in messages.
    ///
    /// # Panics
    /// Panics if nothing is listening at `to`.
    #[track_caller]
    pub fn connect(name: &str, to: SocketAddr) -> Self {
        match TcpStream::connect_timeout(&to, DEADLINE) {
            Ok(stream) => Self::over(name, stream),
            Err(error) => panic!("{name} could not connect to the server: {error}"),
        }
    }

    /// Creates a client from an existing connection.
    ///
    /// # Panics
    /// Panics if `TCP_NODELAY` cannot be set.
    pub fn over(name: &str, stream: TcpStream) -> Self {
        allow_closed(stream.set_nodelay(true)).expect("failed to set TCP_NODELAY");
        Self {
            name: name.to_string(),
            stream,
            ahead: Vec::new(),
            ended: None,
            talk: Vec::new(),
            deadline: DEADLINE,
        }
    }

    /// Sets the timeout for each blocking call.
    #[must_use]
    pub fn with_deadline(self, deadline: Duration) -> Self {
        Self { deadline, ..self }
    }

    /// Returns the deadline for a call that starts now.
    fn latest(&self) -> Instant {
        Instant::now() + patience(self.deadline)
    }

    /// Returns the underlying stream.
    pub fn stream(&self) -> &TcpStream {
        &self.stream
    }

    /// Sends bytes.
    ///
    /// # Panics
    /// Panics if the write fails or times out.
    #[track_caller]
    pub fn send(&mut self, bytes: impl AsRef<[u8]>) {
        let bytes = bytes.as_ref();
        if let Err(error) = self.try_send(bytes) {
            let (kind, hint) = if error.kind() == ErrorKind::TimedOut {
                give_up();
                let hint = "the server is not reading. Is it blocked on something else?";
                (Kind::Timeout, hint)
            } else {
                let hint = "the server has already closed the connection";
                (Kind::ClosedConnection, hint)
            };
            let message = format!("could not send {}: {error}\n  hint: {hint}", show(bytes));
            self.fail(&kind.of(message));
        }
    }

    /// Sends bytes, and returns an error if the write fails or times out.
    pub fn try_send(&mut self, bytes: &[u8]) -> io::Result<()> {
        let until = self.latest();
        let mut rest = bytes;
        while !rest.is_empty() {
            match self.write_once(rest, until) {
                Ok(n) => rest = &rest[n..],
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    }

    /// Reads the next line, without its `\n` or `\r\n`.
    ///
    /// # Panics
    /// Panics if no complete line arrives.
    #[track_caller]
    pub fn line(&mut self) -> String {
        let mut line = self.until(b"\n", "a line");
        line.pop();
        if line.last() == Some(&b'\r') {
            line.pop();
        }
        String::from_utf8_lossy(&line).into_owned()
    }

    /// Asserts that the next line equals `expected`, ignoring the line ending.
    #[track_caller]
    pub fn expect_line(&mut self, expected: &str) {
        let line = match self.fill_until(b"\n") {
            Ok(_) => self.line(),
            Err(end) => self.missing(&format!("the line {expected:?}"), end),
        };
        if line != expected {
            self.fail(&format!(
                "expected the line {expected:?}, but received {line:?}"
            ));
        }
    }

    /// Reads up to and including `mark`. `what` describes the data in messages.
    #[track_caller]
    pub fn until(&mut self, mark: &[u8], what: &str) -> Vec<u8> {
        match self.fill_until(mark) {
            Ok(len) => self.ahead.drain(..len).collect(),
            Err(end) => self.missing(&format!("{what} (up to {})", show(mark)), end),
        }
    }

    /// Reads exactly `n` bytes. `what` describes the data in messages.
    #[track_caller]
    pub fn exactly(&mut self, n: usize, what: &str) -> Vec<u8> {
        let until = self.latest();
        while self.ahead.len() < n {
            if let Err(end) = self.fill(until) {
                self.missing(&format!("{what} ({n} bytes)"), end);
            }
        }
        self.ahead.drain(..n).collect()
    }

    /// Asserts that the next bytes equal `expected`.
    #[track_caller]
    pub fn expect(&mut self, expected: impl AsRef<[u8]>) {
        let expected = expected.as_ref();
        let until = self.latest();
        while self.ahead.len() < expected.len() && expected.starts_with(&self.ahead) {
            if let Err(end) = self.fill(until) {
                self.missing(&show(expected), end);
            }
        }
        if !self.ahead.starts_with(expected) {
            let n = expected.len().min(self.ahead.len());
            self.fail(&difference(&self.ahead[..n], expected));
        }
        self.ahead.drain(..expected.len());
    }

    /// Asserts that the server closes the connection without sending anything more.
    #[track_caller]
    pub fn expect_end(&mut self) {
        let rest = self.rest();
        if !rest.is_empty() {
            let rest = show(&rest);
            self.fail(&format!(
                "expected the server to close the connection, but received {rest} first"
            ));
        }
    }

    /// Reads until the server closes or resets the connection.
    ///
    /// # Panics
    /// Panics if the connection stays open.
    #[track_caller]
    pub fn rest(&mut self) -> Vec<u8> {
        let until = self.latest();
        loop {
            match self.fill(until) {
                Ok(()) => {}
                Err(End::Closed | End::Reset) => return std::mem::take(&mut self.ahead),
                Err(End::Late) => self.missing("the server to close the connection", End::Late),
            }
        }
    }

    /// Asserts that the server resets the connection, which tells a client that data was lost. Any
    /// bytes before the reset are ignored.
    #[track_caller]
    pub fn expect_reset(&mut self) {
        let until = self.latest();
        loop {
            match self.fill(until) {
                Ok(()) => {}
                Err(End::Reset) => return,
                Err(End::Closed) => self.fail(
                    "expected a connection reset to signal incomplete data, but the connection \
                     was closed normally",
                ),
                Err(End::Late) => self.missing("a connection reset", End::Late),
            }
        }
    }

    /// Shuts down the write half of the connection. Reading still works.
    pub fn half_close(&mut self) {
        // This fails if the server closed the connection first, which is harmless.
        self.stream.shutdown(Shutdown::Write).ok();
    }

    /// Fails the test and prints the transcript so far.
    ///
    /// # Panics
    /// Always panics.
    #[track_caller]
    pub fn fail(&self, what: &str) -> ! {
        panic!("{}: {what}\n{}", self.name, self.conversation());
    }

    /// Returns a transcript of everything sent (`>`) and received (`<`).
    pub fn conversation(&self) -> String {
        let mut out = format!("  transcript for {} (> sent, < received):", self.name);
        let hidden = self.talk.len().saturating_sub(SHOWN);
        if hidden > 0 {
            write!(out, "\n    … {hidden} earlier entries …")
                .expect("writing to a String cannot fail");
        }
        for (side, bytes) in &self.talk[hidden..] {
            let arrow = if *side == Side::Sent { '>' } else { '<' };
            write!(out, "\n    {arrow} {}", show(bytes)).expect("writing to a String cannot fail");
        }
        let end = match self.ended {
            Some(End::Closed) => "\n    < EOF (the server closed the connection)",
            Some(End::Reset) => "\n    < connection reset",
            _ if self.talk.is_empty() => "\n    (empty)",
            _ => "",
        };
        out + end
    }

    #[track_caller]
    fn missing(&self, what: &str, end: End) -> ! {
        let had = if self.ahead.is_empty() {
            "nothing".to_string()
        } else {
            show(&self.ahead)
        };
        let late = patience(self.deadline);
        if matches!(end, End::Late) {
            give_up();
        }
        let (kind, how, hint) = match end {
            End::Closed => (
                Kind::ClosedConnection,
                "the server closed the connection".to_string(),
                "did the server's thread exit early, return an error or panic?",
            ),
            End::Reset => (
                Kind::ClosedConnection,
                "the connection was reset".to_string(),
                "closing a socket that still has unread data resets the connection, which can \
                 discard the last bytes sent",
            ),
            End::Late => (
                Kind::Timeout,
                format!("the read timed out after {} s", late.as_secs_f32()),
                "is the server waiting for more input, blocked on a lock, or holding the \
                 response in an unflushed buffer?",
            ),
        };
        let message =
            format!("expected {what}, but {how}\n  received so far: {had}\n  hint: {hint}");
        self.fail(&kind.of(message))
    }

    /// Reads until the buffer contains `mark`, and returns the offset just past it.
    fn fill_until(&mut self, mark: &[u8]) -> Result<usize, End> {
        let until = self.latest();
        let mut seen = 0;
        loop {
            let from = seen.min(self.ahead.len());
            if let Some(at) = find(&self.ahead[from..], mark) {
                return Ok(from + at + mark.len());
            }
            seen = (self.ahead.len() + 1).saturating_sub(mark.len());
            self.fill(until)?;
        }
    }

    fn fill(&mut self, until: Instant) -> Result<(), End> {
        let mut buffer = [0; 16 * 1024];
        loop {
            return match self.read_once(&mut buffer, until) {
                Ok(0) => Err(End::Closed),
                Ok(n) => {
                    self.ahead.extend_from_slice(&buffer[..n]);
                    Ok(())
                }
                Err(error) if error.kind() == ErrorKind::Interrupted => continue,
                Err(error) if error.kind() == ErrorKind::TimedOut => Err(End::Late),
                Err(_) => Err(End::Reset),
            };
        }
    }

    fn read_once(&mut self, buffer: &mut [u8], until: Instant) -> io::Result<usize> {
        allow_closed(self.stream.set_read_timeout(Some(left(until)?)))?;
        match (&self.stream).read(buffer) {
            Ok(n) => {
                if n == 0 && !buffer.is_empty() {
                    self.ended = Some(End::Closed);
                }
                self.note(Side::Received, &buffer[..n]);
                Ok(n)
            }
            Err(error) => {
                let error = deadline(error);
                if !matches!(error.kind(), ErrorKind::TimedOut | ErrorKind::Interrupted) {
                    self.ended = Some(End::Reset);
                }
                Err(error)
            }
        }
    }

    fn write_once(&mut self, bytes: &[u8], until: Instant) -> io::Result<usize> {
        allow_closed(self.stream.set_write_timeout(Some(left(until)?)))?;
        let n = (&self.stream).write(bytes).map_err(deadline)?;
        self.note(Side::Sent, &bytes[..n]);
        Ok(n)
    }

    fn note(&mut self, side: Side, bytes: &[u8]) {
        match self.talk.last_mut() {
            Some((last, all)) if *last == side => all.extend_from_slice(bytes),
            _ if bytes.is_empty() => {}
            _ => self.talk.push((side, bytes.to_vec())),
        }
    }
}

impl fmt::Debug for Client {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n{}", self.name, self.conversation())
    }
}

impl Read for Client {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.ahead.is_empty() {
            return self.read_once(buffer, self.latest());
        }
        let n = self.ahead.len().min(buffer.len());
        buffer[..n].copy_from_slice(&self.ahead[..n]);
        self.ahead.drain(..n);
        Ok(n)
    }
}

impl Write for Client {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.write_once(bytes, self.latest())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Ignores the error from setting an option on a socket that is already shut down.
///
/// On macOS, `setsockopt` fails with `EINVAL` once both directions are closed, even if there is
/// unread data. I/O on such a socket never blocks, so the option is not needed, and the next read
/// or write reports the real state of the connection.
fn allow_closed(result: io::Result<()>) -> io::Result<()> {
    match result {
        Err(error) if error.kind() == ErrorKind::InvalidInput => Ok(()),
        result => result,
    }
}

/// Normalizes socket timeouts, which some systems report as `WouldBlock`.
fn deadline(error: io::Error) -> io::Error {
    match error.kind() {
        ErrorKind::WouldBlock | ErrorKind::TimedOut => {
            io::Error::new(ErrorKind::TimedOut, "timed out")
        }
        _ => error,
    }
}

#[cfg(test)]
#[path = "client_tests.rs"]
mod tests;
