#[cfg(target_os = "linux")]
pub mod linux;
// Given: `Sys` has `wait`, `watch`, `accept`, `read`, `write` and `close`.
pub mod sys;

use std::collections::HashMap;
use std::io::{self, ErrorKind};
use sys::{Fd, Interest, LISTENER, Sys};

pub const CHUNK: usize = 1024;
pub const HIGH_WATER: usize = 4096;

/// Retries an interrupted call, and turns `WouldBlock` into `None`.
fn nonblocking<T>(mut call: impl FnMut() -> io::Result<T>) -> io::Result<Option<T>> {
    loop {
        match call() {
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            Err(error) if error.kind() == ErrorKind::WouldBlock => return Ok(None),
            result => return result.map(Some),
        }
    }
}

#[derive(Debug, Default)]
struct Connection {
    output: Vec<u8>,
    eof: bool,
    interest: Interest,
}

impl Connection {
    fn may_read(&self) -> bool {
        // Backpressure: a client that doesn't read its responses must not fill our memory.
        !self.eof && self.output.len() < HIGH_WATER
    }

    /// Does all the work that is possible without blocking, and returns whether any remains.
    fn make_progress(&mut self, sys: &mut impl Sys, fd: Fd) -> io::Result<bool> {
        let mut chunk = [0; CHUNK];

        // Edge-triggered epoll won't report the socket again, so continue until it would block.
        loop {
            while !self.output.is_empty()
                && let Some(written) = nonblocking(|| sys.write(fd, &self.output))?
            {
                // A write may be partial, so keep the rest.
                self.output.drain(..written);
            }

            if !self.may_read() {
                break;
            }
            match nonblocking(|| sys.read(fd, &mut chunk))? {
                None => break,
                Some(0) => self.eof = true,
                Some(len) => self.output.extend(chunk[..len].to_ascii_uppercase()),
            }
        }

        // A socket is almost always writable, so ask for that only while there is output to send.
        let interest = Interest {
            read: self.may_read(),
            write: !self.output.is_empty(),
        };
        if interest != self.interest {
            sys.watch(fd, interest)?;
            self.interest = interest;
        }

        // After EOF, the connection stays open until its output has been sent.
        Ok(!self.eof || !self.output.is_empty())
    }
}

#[derive(Debug, Default)]
pub struct EventLoop {
    connections: HashMap<Fd, Connection>,
}

impl EventLoop {
    pub fn turn(&mut self, sys: &mut impl Sys) -> io::Result<()> {
        for event in nonblocking(|| sys.wait())?.unwrap_or_default() {
            if event.fd == LISTENER {
                // One event can stand for many waiting connections.
                while let Some(fd) = nonblocking(|| sys.accept())? {
                    self.connections.insert(fd, Connection::default());
                    // This also registers the connection's first interest.
                    self.serve(sys, fd);
                }
            } else {
                self.serve(sys, event.fd);
            }
        }
        Ok(())
    }

    /// Closes the connection once it has no work left. An I/O error also ends only this connection.
    fn serve(&mut self, sys: &mut impl Sys, fd: Fd) {
        if let Some(connection) = self.connections.get_mut(&fd)
            && !connection.make_progress(sys, fd).unwrap_or(false)
        {
            self.connections.remove(&fd);
            sys.close(fd);
        }
    }
}

#[cfg(test)]
mod tests;
