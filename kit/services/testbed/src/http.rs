//! The server side of HTTP/1.1, for the fake services and the load balancer.

use std::io::{self, BufRead, ErrorKind, Read};

use blackbox::wire::http::read_body;

const MAX_HEAD_BYTES: u64 = 64 * 1024;
const MAX_BODY_BYTES: u64 = 16 * 1024 * 1024;

/// A request line and its headers.
#[derive(Clone, Debug)]
pub(crate) struct Head {
    pub(crate) method: String,
    pub(crate) path: String,
    pub(crate) headers: Vec<(String, String)>,
}

impl Head {
    pub(crate) fn read(reader: &mut impl BufRead) -> io::Result<Self> {
        let (mut reader, mut bytes) = (reader.take(MAX_HEAD_BYTES), Vec::new());
        while reader.read_until(b'\n', &mut bytes)? > 0 {
            let mut headers = [httparse::EMPTY_HEADER; 100];
            let mut request = httparse::Request::new(&mut headers);
            let progress = request.parse(&bytes).map_err(io::Error::other)?;
            if progress.is_complete() {
                let owned = |header: &httparse::Header| {
                    let value = String::from_utf8_lossy(header.value);
                    (header.name.into(), value.trim().into())
                };
                return Ok(Self {
                    method: request.method.unwrap_or_default().into(),
                    path: request.path.unwrap_or_default().into(),
                    headers: request.headers.iter().map(owned).collect(),
                });
            }
        }
        Err(ErrorKind::UnexpectedEof.into())
    }

    /// Returns the values of the headers called `name`, which is case-insensitive.
    pub(crate) fn values(&self, name: &str) -> Vec<&str> {
        let headers = self.headers.iter();
        let named = headers.filter(|(key, _)| key.eq_ignore_ascii_case(name));
        named.map(|(_, value)| value.as_str()).collect()
    }

    /// Reads the body that follows this head.
    pub(crate) fn read_body(&self, reader: &mut impl BufRead) -> io::Result<Vec<u8>> {
        read_body(&mut reader.take(MAX_BODY_BYTES), &self.headers).map(Option::unwrap_or_default)
    }
}

/// Formats a JSON response after which the connection is closed. A redirect leads to `/moved`.
pub(crate) fn response(status: u16, body: &str) -> String {
    let length = body.len();
    let location = match status {
        301..=303 | 307 | 308 => "Location: /moved\r\n",
        _ => "",
    };
    format!(
        "HTTP/1.1 {status} \r\nContent-Type: application/json\r\nContent-Length: {length}\r\n\
         {location}Connection: close\r\n\r\n{body}"
    )
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use std::io::Write;
    use std::net::{SocketAddr, TcpStream};

    /// Opens a connection and sends a POST request with `body`.
    pub(crate) fn post(address: SocketAddr, body: &str) -> TcpStream {
        let mut stream = TcpStream::connect(address).unwrap();
        let length = body.len();
        let request = format!("POST / HTTP/1.1\r\nContent-Length: {length}\r\n\r\n{body}");
        stream.write_all(request.as_bytes()).unwrap();
        stream
    }

    pub(crate) fn receive(stream: TcpStream) -> String {
        io::read_to_string(stream).unwrap()
    }

    fn body(request: &str) -> io::Result<Vec<u8>> {
        let reader = &mut request.as_bytes();
        Head::read(reader)?.read_body(reader)
    }

    #[test]
    fn a_body_has_a_length_or_is_chunked() {
        for request in [
            "POST / HTTP/1.1\r\ncontent-length: 5\r\n\r\nhello, and more",
            "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n3\r\nllo\r\n0\r\n\r\n",
        ] {
            assert_eq!(body(request).unwrap(), b"hello", "{request}");
        }
    }

    #[test]
    fn a_truncated_request_is_an_error() {
        assert!(body("POST / HTTP/1.1\r\nContent-Le").is_err());
        assert!(body("POST / HTTP/1.1\r\nContent-Length: 5\r\n\r\nhe").is_err());
    }
}
