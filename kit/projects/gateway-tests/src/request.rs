//! The requests that clients send.

use std::fmt;
use std::net::SocketAddr;

use crate::message::{CHUNKED, LARGE, chunk, encode};

/// The header that has a request's number.
pub(crate) const NUMBER: &str = "X-Test-Request";

/// A request that hasn't been sent yet.
#[derive(Clone, Debug)]
pub struct Request {
    pub(crate) line: String,
    pub(crate) is_admin: bool,
    headers: Vec<(String, String)>,
    encoded_body: Vec<u8>,
}

/// Returns a request without a body.
pub fn request(method: &str, target: &str) -> Request {
    Request {
        line: format!("{method} {target}"),
        is_admin: false,
        headers: Vec::new(),
        encoded_body: Vec::new(),
    }
}

/// Returns a GET request.
pub fn get(target: &str) -> Request {
    request("GET", target)
}

impl Request {
    /// Adds a header line.
    pub fn header(mut self, name: &str, value: impl ToString) -> Self {
        self.headers.push((name.into(), value.to_string()));
        self
    }

    /// Adds several header lines.
    pub fn headers(self, headers: &[(&str, &str)]) -> Self {
        headers
            .iter()
            .fold(self, |request, (name, value)| request.header(name, value))
    }

    /// Adds an API key.
    pub fn key(self, key: &str) -> Self {
        self.header("Authorization", format!("Bearer {key}"))
    }

    /// Adds a body with a `Content-Length`.
    pub fn body(mut self, body: impl AsRef<[u8]>) -> Self {
        self.encoded_body = body.as_ref().into();
        self.header("Content-Length", body.as_ref().len())
    }

    /// Adds a body in chunked encoding.
    pub fn chunked(mut self, body: &[u8]) -> Self {
        self.encoded_body =
            Vec::from_iter(body.chunks(10_000).chain([&[][..]]).map(chunk)).concat();
        self.headers(&[CHUNKED])
    }

    /// Adds the first [`LARGE`] bytes of a chunked body.
    pub fn unfinished(mut self) -> Self {
        self.encoded_body = chunk(&vec![b'x'; LARGE]);
        self.headers(&[CHUNKED])
    }

    /// Addresses the request to the admin port.
    pub fn admin(mut self) -> Self {
        self.is_admin = true;
        self
    }

    pub(crate) fn encode(&self, host: SocketAddr, number: usize) -> Vec<u8> {
        let (host, number) = (host.to_string(), number.to_string());
        let mut headers = vec![("Host", host.as_str()), (NUMBER, number.as_str())];
        headers.extend(
            self.headers
                .iter()
                .map(|(name, value)| (name.as_str(), value.as_str())),
        );
        encode(
            &format!("{} HTTP/1.1", self.line),
            &headers,
            &self.encoded_body,
        )
    }
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.line)?;
        if self.is_admin {
            return write!(f, " {}", String::from_utf8_lossy(&self.encoded_body));
        }
        self.headers
            .iter()
            .try_for_each(|(name, value)| write!(f, " [{name}: {value}]"))
    }
}
