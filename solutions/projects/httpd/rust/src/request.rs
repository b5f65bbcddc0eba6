//! Reads a request from a connection (RFC 9112).

use std::io::ErrorKind;

use crate::body::read_body;
use crate::config::Config;
use crate::connection::Connection;
use crate::error::{BAD_REQUEST, Error};
use crate::headers::Headers;

pub const MAX_HEAD_BYTES: usize = 8192;

pub struct Request {
    pub method: String,
    /// Without the query string, and still percent-encoded.
    pub path: Vec<u8>,
    pub is_http_1_0: bool,
    pub headers: Headers,
    pub body: Vec<u8>,
}

impl Request {
    pub fn read(connection: &mut Connection, config: &Config) -> Result<Self, Error> {
        connection.set_read_deadline(config.idle_timeout);
        wait_for_request(connection)?;
        connection.set_read_deadline(config.request_timeout);
        match Self::read_head_and_body(connection, config.max_body_bytes) {
            Err(Error::Io(error)) if error.kind() == ErrorKind::TimedOut => Err(Error::Status(408)),
            result => result,
        }
    }

    fn read_head_and_body(connection: &mut Connection, max_body_bytes: u64) -> Result<Self, Error> {
        let line = connection.read_line(MAX_HEAD_BYTES, 414)?;
        let mut request = parse_request_line(&line)?;
        request.headers = Headers::read(connection, MAX_HEAD_BYTES - line.len() - 2)?;
        let hosts = request.headers.values("Host").count();
        if hosts > 1 || (hosts == 0 && !request.is_http_1_0) {
            return Err(BAD_REQUEST);
        }
        request.body = read_body(connection, &request, max_body_bytes)?;
        Ok(request)
    }

    pub fn keep_alive(&self) -> bool {
        let mut options = self.headers.list("Connection");
        !self.is_http_1_0 && !options.any(|option| option.eq_ignore_ascii_case(b"close"))
    }
}

/// Waits for a request's first byte, and skips one empty line before it.
fn wait_for_request(connection: &mut Connection) -> Result<(), Error> {
    if connection.peek()? == b'\r' {
        connection.read_crlf()?;
        connection.peek()?;
    }
    Ok(())
}

fn parse_request_line(line: &[u8]) -> Result<Request, Error> {
    let parts: Vec<&[u8]> = line.split(|&byte| byte == b' ').collect();
    let [method, target, version] = parts[..] else {
        return Err(BAD_REQUEST);
    };
    if !is_token(method) || !target.starts_with(b"/") || target.iter().any(u8::is_ascii_control) {
        return Err(BAD_REQUEST);
    }
    match version.strip_prefix(b"HTTP/") {
        Some([b'1', b'.', b'0'..=b'9']) => {}
        Some([b'0'..=b'9', b'.', b'0'..=b'9']) => return Err(Error::Status(505)),
        _ => return Err(BAD_REQUEST),
    }
    Ok(Request {
        method: String::from_utf8_lossy(method).into_owned(),
        path: before(target, b'?').to_vec(),
        is_http_1_0: version == b"HTTP/1.0",
        headers: Headers::default(),
        body: Vec::new(),
    })
}

pub fn is_token(bytes: &[u8]) -> bool {
    let allowed = |byte: &u8| byte.is_ascii_alphanumeric() || b"!#$%&'*+-.^_`|~".contains(byte);
    !bytes.is_empty() && bytes.iter().all(allowed)
}

/// Returns the bytes before the first separator, or all of them if there is none.
pub fn before(bytes: &[u8], separator: u8) -> &[u8] {
    let end = bytes.iter().position(|&byte| byte == separator);
    &bytes[..end.unwrap_or(bytes.len())]
}
