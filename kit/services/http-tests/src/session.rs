//! A minimal PostgreSQL client: cleartext passwords and the simple query protocol.

use std::io::{self, BufReader, Write};
use std::net::TcpStream;
use std::time::Duration;

use crate::server_url::ServerUrl;
use crate::wire::postgres::{Message, row};

const TIMEOUT: Duration = Duration::from_secs(30);

const PROTOCOL_VERSION: u32 = 3 << 16;

/// The result of a query, as text. NULL is an empty string, and a boolean is `t` or `f`.
pub type Rows = Vec<Vec<String>>;

/// A connection to PostgreSQL. Dropping it rolls back its transaction and releases its locks.
///
/// In `pg_stat_activity`, its `application_name` is `http-tests`.
#[derive(Debug)]
pub struct Session(BufReader<TcpStream>);

impl Session {
    /// Connects to the database at `url`.
    pub fn connect(url: &str) -> io::Result<Self> {
        let server = ServerUrl::parse(url).ok_or(io::ErrorKind::InvalidInput)?;
        Self::try_open(&server, &server.path)
    }

    pub(crate) fn open(server: &ServerUrl, database: &str) -> Self {
        Self::try_open(server, database)
            .unwrap_or_else(|error| panic!("the tests can't connect to PostgreSQL: {error}"))
    }

    fn try_open(server: &ServerUrl, database: &str) -> io::Result<Self> {
        let stream = TcpStream::connect_timeout(&server.address, TIMEOUT)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(TIMEOUT))?;
        let mut session = Self(BufReader::new(stream));
        let parameters = format!(
            "user\0{}\0database\0{database}\0application_name\0http-tests\0\0",
            server.user
        );
        let version = PROTOCOL_VERSION.to_be_bytes();
        session.send(b"", &[&version, parameters.as_bytes()].concat())?;
        loop {
            let (kind, body) = session.receive()?;
            match (kind, &body[..]) {
                (b'R', [0, 0, 0, 0]) => {}
                (b'R', [0, 0, 0, 3]) => {
                    session.send(b"p", format!("{}\0", server.password).as_bytes())?;
                }
                (b'R', _) => return Err(io::Error::other("unsupported authentication method")),
                (b'E', _) => return Err(server_error(&body)),
                (b'Z', _) => return Ok(session),
                _ => {}
            }
        }
    }

    /// Runs one or more statements, and returns the rows of all of them. Fails the test on an error.
    #[track_caller]
    pub fn query(&mut self, sql: &str) -> Rows {
        match self.try_query(sql) {
            Ok(rows) => rows,
            Err(error) => panic!("a query of the tests failed: {error}"),
        }
    }

    /// Like [`Session::query`], but returns the server's error message.
    pub fn try_query(&mut self, sql: &str) -> io::Result<Rows> {
        self.send(b"Q", format!("{sql}\0").as_bytes())?;
        let (mut rows, mut error) = (Vec::new(), None);
        loop {
            match self.receive() {
                Ok((b'D', body)) => rows.push(row(&body, "").ok_or(io::ErrorKind::InvalidData)?),
                Ok((b'E', body)) => error = Some(server_error(&body)),
                Ok((b'Z', _)) => return error.map_or(Ok(rows), Err),
                Ok(_) => {}
                // A fatal error is followed by the end of the connection.
                Err(closed) => return Err(error.unwrap_or(closed)),
            }
        }
    }

    /// Sends a message. The startup message is the only one whose `kind` is empty.
    pub fn send(&mut self, kind: &[u8], body: &[u8]) -> io::Result<()> {
        let length = (body.len() as u32 + 4).to_be_bytes();
        self.0.get_mut().write_all(&[kind, &length, body].concat())
    }

    /// Returns the type and the body of the next message.
    pub fn receive(&mut self) -> io::Result<(u8, Vec<u8>)> {
        let message = Message::read(&mut self.0)?;
        Ok((message.kind(), message.body().into()))
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.send(b"X", b"").ok();
    }
}

/// Decodes an `ErrorResponse` message.
fn server_error(body: &[u8]) -> io::Error {
    let text = String::from_utf8_lossy(body);
    let message = text.split('\0').find_map(|field| field.strip_prefix('M'));
    io::Error::other(message.unwrap_or("unknown error"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_is_text_and_null_is_empty() {
        let body = b"\0\x03\0\0\0\x0242\xff\xff\xff\xff\0\0\0\x01t";
        assert_eq!(row(body, "").unwrap(), ["42", "", "t"]);
        assert_eq!(row(&body[..body.len() - 1], ""), None);
    }

    #[test]
    fn an_error_is_its_message_field() {
        let error = server_error(b"SERROR\0C42P01\0Mno such table\0\0");
        assert_eq!(error.to_string(), "no such table");
    }
}
