//! Reads from a connection until a deadline.

use std::io::{self, ErrorKind, Read};
use std::net::TcpStream;
use std::time::{Duration, Instant};

/// Applies one deadline to all reads, so that a trickle of bytes can't extend it.
pub struct Timed<'a> {
    stream: &'a TcpStream,
    deadline: Instant,
}

impl<'a> Timed<'a> {
    /// Returns a reader that times out after `limit`.
    pub fn new(stream: &'a TcpStream, limit: Duration) -> Self {
        let deadline = Instant::now() + limit;
        Self { stream, deadline }
    }
}

impl Read for Timed<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let left = self.deadline.saturating_duration_since(Instant::now());
        if left.is_zero() {
            return Err(ErrorKind::TimedOut.into());
        }
        // On macOS, this fails once the peer has closed the connection.
        self.stream.set_read_timeout(Some(left)).ok();
        match self.stream.read(buffer) {
            // A service that closes a connection without reading the whole request resets it.
            Err(error) if error.kind() == ErrorKind::ConnectionReset => Ok(0),
            Err(error) if error.kind() == ErrorKind::Interrupted => self.read(buffer),
            result => result,
        }
    }
}
