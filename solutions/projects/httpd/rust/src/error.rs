//! The reasons why reading a request can fail.

use std::io;

pub enum Error {
    /// The request is rejected with this status, and its connection ends.
    Status(u16),
    /// The connection has failed, so there is no response.
    Io(io::Error),
}

pub const BAD_REQUEST: Error = Error::Status(400);

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}
