//! Just enough HTTP/1.1 for curl: one request per connection, and JSON responses.

use std::fmt::Display;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::time::Duration;

use http_wire::read_request_head;
use serde_json::json;

const TIMEOUT: Duration = Duration::from_secs(30);
const MAX_HEAD_BYTES: u64 = 16 << 10;
/// A node may put dozens of values in one line, which is limited to 1 MiB.
const MAX_BODY_BYTES: usize = 4 << 10;

#[derive(Debug, PartialEq)]
pub(super) struct Request {
    pub method: String,
    /// The target without its query string.
    pub path: String,
    pub body: String,
}

#[derive(Debug)]
pub(super) struct Response {
    status: u16,
    body: String,
}

impl Response {
    pub fn ok(json: impl Display) -> Self {
        Self {
            status: 200,
            body: format!("{json}\n"),
        }
    }

    pub fn error(status: u16, message: &str) -> Self {
        Self {
            status,
            ..Self::ok(json!({ "error": message }))
        }
    }
}

/// Reads one request, and writes the response.
pub(super) fn respond(mut stream: &TcpStream, route: impl FnOnce(Request) -> Response) {
    stream.set_read_timeout(Some(TIMEOUT)).ok();
    let Response { status, body } =
        read_request(BufReader::new(stream)).map_or_else(|error| error, route);
    let response = format!(
        "HTTP/1.1 {status} \r\nContent-Type: application/json\r\nContent-Length: {}\r\n\
         Connection: close\r\n\r\n{body}",
        body.len()
    );
    stream.write_all(response.as_bytes()).ok();
}

fn read_request(mut input: impl BufRead) -> Result<Request, Response> {
    let malformed = || Response::error(400, "the request is incomplete or isn't HTTP/1.1");
    let mut head = input.by_ref().take(MAX_HEAD_BYTES);
    let (method, target, headers) = read_request_head(&mut head).map_err(|_| malformed())?;
    let header = |name: &str| http_wire::header(&headers, name);

    // A web page could otherwise reach this port, directly or through DNS rebinding.
    let host = header("Host").and_then(|host| host.split(':').next());
    if !matches!(host, Some("127.0.0.1" | "localhost")) || header("Origin").is_some() {
        return Err(Response::error(
            403,
            "use curl, with the host 127.0.0.1 or localhost",
        ));
    }
    if header("Transfer-Encoding").is_some() {
        return Err(Response::error(411, "send the value with a Content-Length"));
    }
    let length = header("Content-Length").map_or(Ok(0), str::parse);
    let length = length.map_err(|_| malformed())?;
    if length > MAX_BODY_BYTES {
        return Err(Response::error(413, "a value may be at most 4 KiB long"));
    }
    let mut body = vec![0; length];
    input.read_exact(&mut body).map_err(|_| malformed())?;
    Ok(Request {
        method,
        path: target
            .split_once('?')
            .map_or(target.as_str(), |(path, _)| path)
            .into(),
        body: String::from_utf8(body).map_err(|_| Response::error(400, "a value must be UTF-8"))?,
    })
}

/// Returns `None` for an invalid escape, or if the result isn't UTF-8.
pub(super) fn percent_decode(text: &str) -> Option<String> {
    let (mut bytes, mut decoded) = (text.bytes(), Vec::new());
    while let Some(byte) = bytes.next() {
        let mut digit = || char::from(bytes.next()?).to_digit(16);
        decoded.push(match byte {
            b'%' => (digit()? * 16 + digit()?) as u8,
            _ => byte,
        });
    }
    String::from_utf8(decoded).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(rest: &str) -> Result<Request, u16> {
        read_request(format!("PUT /kv/x?y HTTP/1.1\r\n{rest}").as_bytes()).map_err(|it| it.status)
    }

    #[test]
    fn a_request_has_a_path_and_a_body() {
        let expected = Request {
            method: "PUT".into(),
            path: "/kv/x".into(),
            body: "é".into(),
        };
        assert_eq!(
            read("host: localhost:1\r\ncontent-length: 2\r\n\r\né"),
            Ok(expected)
        );
    }

    #[test]
    fn bad_requests_are_rejected() {
        for (rest, status) in [
            ("Host: localhost\r\n", 400),
            ("Host: localhost\r\nContent-Length: 2\r\n\r\na", 400),
            ("Host: localhost\r\nContent-Length: -1\r\n\r\n", 400),
            ("Host: localhost\r\nContent-Length: 4097\r\n\r\n", 413),
            ("Host: localhost\r\nTransfer-Encoding: chunked\r\n\r\n", 411),
            ("Host: localhost.example\r\n\r\n", 403),
            (
                "Host: localhost\r\nOrigin: https://site.example\r\n\r\n",
                403,
            ),
        ] {
            assert_eq!(read(rest), Err(status), "{rest:?}");
        }
    }

    #[test]
    fn keys_are_percent_decoded() {
        assert_eq!(percent_decode("a%20%c3%A9/+").as_deref(), Some("a é/+"));
        for invalid in ["%", "%4", "%zz", "%ff"] {
            assert_eq!(percent_decode(invalid), None, "{invalid}");
        }
    }
}
