//! The little HTTP that the tests speak. Every connection carries one request.

use std::io::{self, Write};
use std::net::{SocketAddr, TcpStream};

use minreq::{Method, Request};

pub(crate) const JSON: &str = "application/json";
/// Prometheus 3 rejects a scrape that doesn't have the content type of a metrics format.
const METRICS: &str = "text/plain; version=0.0.4; charset=utf-8";

/// A response, whose status has the code and the reason, as in `404 Not Found`.
pub(crate) struct Response {
    pub(crate) status: String,
    pub(crate) body: String,
    content_type: String,
}

impl Response {
    pub(crate) fn new(status: &str, body: impl Into<String>) -> Self {
        Self {
            status: status.into(),
            body: body.into(),
            content_type: METRICS.into(),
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

    pub(crate) fn write(&self, mut client: &TcpStream) -> io::Result<()> {
        let Self {
            status,
            body,
            content_type,
        } = self;
        let message = format!(
            "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\n\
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
    send_as(JSON, address, method, path, body)
}

/// Sends a request, whose body has this content type.
pub(crate) fn send_as(
    content_type: &str,
    address: SocketAddr,
    method: &str,
    path: &str,
    body: &str,
) -> io::Result<Response> {
    let response = Request::new(
        Method::Custom(method.into()),
        format!("http://{address}{path}"),
    )
    .with_header("Content-Type", content_type)
    .with_body(body)
    .with_follow_redirects(false)
    .send()
    .map_err(io::Error::other)?;
    // minreq reports a connection that closed without a response as a 503.
    if response.headers.is_empty() {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }

    let code = response.status_code;
    let reason = if code < 300 { "OK" } else { "Error" };
    Ok(Response {
        status: format!("{code} {reason}"),
        body: String::from_utf8_lossy(response.as_bytes()).into(),
        content_type: response.header("content-type").unwrap_or(METRICS).into(),
    })
}
