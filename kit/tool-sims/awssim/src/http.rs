//! Just enough HTTP/1.1 for the emulator and for Lambda's Runtime API.

use std::io::{self, BufRead, Read, Write};
use std::net::{TcpListener, TcpStream};

pub use http_wire::Headers;
use http_wire::{header, read_body, read_request_head, read_response_head};

const LONGEST_MESSAGE: u64 = 8 << 20;

/// An HTTP request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The method, such as `GET`.
    pub method: String,
    /// The path and query string, as sent on the wire.
    pub target: String,
    /// The headers.
    pub headers: Headers,
    /// The body.
    pub body: Vec<u8>,
}

/// An HTTP response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Response {
    /// The status code, such as 200.
    pub status: u16,
    /// The headers.
    pub headers: Headers,
    /// The body.
    pub body: Vec<u8>,
}

impl Request {
    /// Creates a request with no headers.
    pub fn new(method: &str, target: &str, body: impl Into<Vec<u8>>) -> Self {
        Self {
            method: method.into(),
            target: target.into(),
            headers: Vec::new(),
            body: body.into(),
        }
    }

    /// Adds a header.
    pub fn with(mut self, name: &str, value: &str) -> Self {
        self.headers.push((name.into(), value.into()));
        self
    }

    /// Returns the first header with this name (case-insensitive).
    pub fn header(&self, name: &str) -> Option<&str> {
        header(&self.headers, name)
    }

    /// Returns the part of the target before `?`, still percent-encoded.
    pub fn path(&self) -> &str {
        self.target
            .split_once('?')
            .map_or(&self.target, |(path, _)| path)
    }

    /// Returns the part of the target after `?`, still percent-encoded.
    pub fn query(&self) -> &str {
        self.target.split_once('?').map_or("", |(_, query)| query)
    }

    /// Reads exactly one request, without consuming any bytes after it.
    pub fn read(mut stream: &TcpStream) -> io::Result<Self> {
        let mut reader = MessageReader::new(stream);
        let (method, target, headers) = read_request_head(&mut reader)?;
        if header(&headers, "expect").is_some() {
            stream.write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
        }
        Ok(Self {
            method,
            target,
            body: read_body(&mut reader, &headers)?.unwrap_or_default(),
            headers,
        })
    }

    /// Sends the request with `Host` and `Content-Length` headers and waits for the complete
    /// response.
    pub fn send(&self, stream: &TcpStream) -> io::Result<Response> {
        let start = format!(
            "{} {} HTTP/1.1\r\nHost: {}",
            self.method,
            self.target,
            stream.peer_addr()?
        );
        write(stream, start, &self.headers, &self.body)?;

        let mut reader = MessageReader::new(stream);
        let (status, headers) = read_response_head(&mut reader)?;
        Ok(Response {
            status,
            body: read_body(&mut reader, &headers)?.unwrap_or_default(),
            headers,
        })
    }
}

impl Response {
    /// Creates a response with no headers.
    pub fn new(status: u16, body: impl Into<Vec<u8>>) -> Self {
        Self {
            status,
            headers: Vec::new(),
            body: body.into(),
        }
    }

    /// Adds a header.
    pub fn with(mut self, name: &str, value: &str) -> Self {
        self.headers.push((name.into(), value.into()));
        self
    }

    /// Returns the first header with this name (case-insensitive).
    pub fn header(&self, name: &str) -> Option<&str> {
        header(&self.headers, name)
    }

    /// Sends the response with a `Content-Length` header.
    pub fn write(&self, stream: &TcpStream) -> io::Result<()> {
        write(
            stream,
            format!("HTTP/1.1 {} ", self.status),
            &self.headers,
            &self.body,
        )
    }
}

/// Serves requests one at a time on loopback until Ctrl-C. Prints `commands` for the user to try,
/// with `{url}` replaced by the server's address.
///
/// The port comes from the `BACKLINGS_PORT` environment variable, which `backlings serve` sets. If
/// it is unset, the OS picks a free port.
pub fn serve(answer: &mut dyn FnMut(&Request) -> Response, commands: &[&str]) {
    let port = std::env::var("BACKLINGS_PORT").unwrap_or("0".into());
    let listener =
        TcpListener::bind(format!("127.0.0.1:{port}")).expect("failed to bind a loopback port");
    let url = format!(
        "http://{}",
        listener.local_addr().expect("the listener is bound")
    );
    println!("Listening on {url} until you press Ctrl-C. Paste into another terminal:");
    for command in commands {
        println!("  {}", command.replace("{url}", &url));
    }
    for stream in listener.incoming().flatten() {
        // macOS rejects socket options once a connection is closed in both directions. Such a
        // socket can't block, so it doesn't need the timeouts.
        let _ = stream.set_read_timeout(Some(loopback::DEADLINE));
        let _ = stream.set_write_timeout(Some(loopback::DEADLINE));
        let response = match Request::read(&stream) {
            Ok(request) => answer(&request),
            Err(error) => Response::new(400, error.to_string()),
        };
        // Ignore write errors, because the client may have disconnected.
        let _ = response.with("Connection", "close").write(&stream);
    }
}

/// Decodes percent-encoding. `+` is left unchanged, as is a `%` that is not followed by two hex
/// digits.
pub fn decode(text: &str) -> String {
    let mut pieces = text.split('%');
    let mut bytes = Vec::from(pieces.next().unwrap_or_default());
    for piece in pieces {
        let digits = piece.get(..2).filter(|digits| !digits.starts_with('+'));
        let byte = digits.and_then(|digits| u8::from_str_radix(digits, 16).ok());
        bytes.push(byte.unwrap_or(b'%'));
        bytes.extend(piece.bytes().skip(byte.map_or(0, |_| 2)));
    }
    String::from_utf8_lossy(&bytes).into()
}

/// Parses a query string or form body into name-value pairs.
pub(crate) fn pairs(query: &str) -> Vec<(String, String)> {
    let query = query.replace('+', " ");
    let pairs = query
        .split_terminator('&')
        .map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs
        .map(|(name, value)| (decode(name), decode(value)))
        .collect()
}

/// Buffers by peeking, so that whatever follows a message stays in the socket.
struct MessageReader<'a> {
    stream: &'a TcpStream,
    peeked: [u8; 1024],
}

impl<'a> MessageReader<'a> {
    fn new(stream: &'a TcpStream) -> io::Take<Self> {
        let peeked = [0; 1024];
        Self { stream, peeked }.take(LONGEST_MESSAGE)
    }
}

impl Read for MessageReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.stream.read(buffer)
    }
}

impl BufRead for MessageReader<'_> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        let length = self.stream.peek(&mut self.peeked)?;
        Ok(&self.peeked[..length])
    }

    fn consume(&mut self, length: usize) {
        // These bytes have arrived, and the next read reports a connection that has failed since.
        let _ = self.stream.read_exact(&mut self.peeked[..length]);
    }
}

fn write(
    mut stream: &TcpStream,
    mut head: String,
    headers: &Headers,
    body: &[u8],
) -> io::Result<()> {
    for (name, value) in headers {
        head.extend(["\r\n", name, ": ", value]);
    }
    // A response to HEAD states the length of the body that it omits.
    if !body.is_empty() || header(headers, "content-length").is_none() {
        head += &format!("\r\nContent-Length: {}", body.len());
    }
    head += "\r\n\r\n";
    stream.write_all(&[head.as_bytes(), body].concat())
}
