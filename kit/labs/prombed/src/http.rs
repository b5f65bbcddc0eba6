//! The little HTTP that the tests speak. Every connection carries one request.

use std::io::{self, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};

use blackbox::wire::http::{read_body, read_response_head};

/// A response, whose status has the code and the reason, as in `404 Not Found`.
pub(crate) struct Response {
    pub(crate) status: String,
    pub(crate) body: String,
}

impl Response {
    pub(crate) fn new(status: &str, body: impl Into<String>) -> Self {
        Self {
            status: status.into(),
            body: body.into(),
        }
    }

    pub(crate) fn ok(body: impl Into<String>) -> Self {
        Self::new("200 OK", body)
    }

    pub(crate) fn not_found() -> Self {
        Self::new("404 Not Found", "Not found\n")
    }

    pub(crate) fn is_ok(&self) -> bool {
        self.status.starts_with('2')
    }

    /// Prometheus 3 rejects a scrape that doesn't have the content type of a metrics format.
    pub(crate) fn write(&self, mut client: &TcpStream) -> io::Result<()> {
        let Self { status, body } = self;
        let message = format!(
            "HTTP/1.1 {status}\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\n\
             Content-Length: {}\r\nConnection: close\r\n\r\n{body}",
            body.len()
        );
        client.write_all(message.as_bytes())
    }
}

/// Sends a request, whose body is JSON.
pub(crate) fn send(
    address: SocketAddr,
    method: &str,
    path: &str,
    body: &str,
) -> io::Result<Response> {
    let mut stream = TcpStream::connect(address)?;
    let request = format!(
        "{method} {path} HTTP/1.1\r\nHost: {address}\r\nContent-Type: application/json\r\n\
         Content-Length: {}\r\nConnection: close\r\n\r\n{body}",
        body.len()
    );
    stream.write_all(request.as_bytes())?;

    let mut reader = BufReader::new(stream);
    let (code, headers) = read_response_head(&mut reader)?;
    let mut body = read_body(&mut reader, &headers)?.unwrap_or_default();
    reader.read_to_end(&mut body)?;

    let reason = if code < 300 { "OK" } else { "Error" };
    Ok(Response::new(
        &format!("{code} {reason}"),
        String::from_utf8_lossy(&body),
    ))
}
