//! Buffered I/O on a client's socket.

use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::time::{Duration, Instant};

use crate::error::{BAD_REQUEST, Error};

const LINGER_TIME: Duration = Duration::from_secs(2);

pub struct Connection {
    /// Holds what has been received but not parsed yet.
    reader: BufReader<Socket>,
}

impl Connection {
    pub fn new(stream: TcpStream) -> Self {
        let deadline = None;
        Self {
            reader: BufReader::new(Socket { stream, deadline }),
        }
    }

    /// Limits the time that all later reads may take together.
    pub fn set_read_deadline(&mut self, timeout: Duration) {
        self.reader.get_mut().deadline = Some(Instant::now() + timeout);
    }

    /// Waits for the next byte, and returns it without consuming it.
    pub fn peek(&mut self) -> io::Result<u8> {
        let next = self.reader.fill_buf()?.first().copied();
        next.ok_or(ErrorKind::UnexpectedEof.into())
    }

    /// Returns the next line without its CRLF.
    ///
    /// Fails with the status `too_long` if the line and its CRLF exceed `limit` bytes.
    pub fn read_line(&mut self, limit: usize, too_long: u16) -> Result<Vec<u8>, Error> {
        let mut line = Vec::new();
        let mut limited = self.reader.by_ref().take(limit as u64 + 1);
        if limited.read_until(b'\n', &mut line)? > limit {
            return Err(Error::Status(too_long));
        }
        if !line.ends_with(b"\n") {
            return Err(Error::Io(ErrorKind::UnexpectedEof.into()));
        }
        if line.ends_with(b"\r\n") {
            line.truncate(line.len() - 2);
        }
        // A proxy might end the line at one of these bytes.
        if line.iter().any(|byte| b"\r\n\0".contains(byte)) {
            return Err(BAD_REQUEST);
        }
        Ok(line)
    }

    /// Appends `count` bytes to `buffer`, which grows only as they arrive.
    pub fn read_exactly(&mut self, count: u64, buffer: &mut Vec<u8>) -> io::Result<()> {
        let received = self.reader.by_ref().take(count).read_to_end(buffer)?;
        if (received as u64) < count {
            return Err(ErrorKind::UnexpectedEof.into());
        }
        Ok(())
    }

    pub fn read_crlf(&mut self) -> Result<(), Error> {
        for expected in *b"\r\n" {
            let mut next = [0];
            self.reader.read_exact(&mut next)?;
            if next != [expected] {
                return Err(BAD_REQUEST);
            }
        }
        Ok(())
    }

    pub fn write(&mut self, data: &[u8]) -> io::Result<()> {
        self.reader.get_mut().stream.write_all(data)
    }

    /// Stops sending, and discards input for a while.
    ///
    /// Closing a socket with unread input resets the connection, which can destroy a
    /// response that the client hasn't read yet.
    pub fn linger(mut self) -> io::Result<()> {
        self.reader.get_ref().stream.shutdown(Shutdown::Write)?;
        self.set_read_deadline(LINGER_TIME);
        io::copy(&mut self.reader, &mut io::sink())?;
        Ok(())
    }
}

/// A stream whose reads fail with `TimedOut` after a deadline.
struct Socket {
    stream: TcpStream,
    deadline: Option<Instant>,
}

impl Read for Socket {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            // A fixed timeout would start over with every byte that a client sends.
            if let Some(deadline) = self.deadline {
                let left = deadline.saturating_duration_since(Instant::now());
                if left.is_zero() {
                    return Err(ErrorKind::TimedOut.into());
                }
                // On macOS, this fails once the connection is closed, but then reads can't block.
                self.stream.set_read_timeout(Some(left)).ok();
            }
            match self.stream.read(buffer) {
                // Unix reports a timeout as `WouldBlock`. The check above decides whether it's final.
                Err(error)
                    if matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted) => {}
                result => return result,
            }
        }
    }
}
