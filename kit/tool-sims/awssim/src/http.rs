//! Just enough HTTP/1.1 for the emulator and for Lambda's Runtime API.

use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};

const LONGEST_HEAD: usize = 64 << 10;
const LONGEST_BODY: usize = 8 << 20;

/// Header names and values, in order.
pub type Headers = Vec<(String, String)>;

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
        find(&self.headers, name)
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
        let (head, mut slots) = (until(stream, b"\r\n\r\n")?, [httparse::EMPTY_HEADER; 64]);
        let mut parsed = httparse::Request::new(&mut slots);
        parsed.parse(&head).map_err(io::Error::other)?;
        let headers = owned(parsed.headers);
        if find(&headers, "expect").is_some() {
            stream.write_all(b"HTTP/1.1 100 Continue\r\n\r\n")?;
        }
        let [method, target] =
            [parsed.method, parsed.path].map(|part| part.unwrap_or_default().into());
        Ok(Self {
            method,
            target,
            body: body(stream, &headers)?,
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
        let (head, mut slots) = (until(stream, b"\r\n\r\n")?, [httparse::EMPTY_HEADER; 64]);
        let mut parsed = httparse::Response::new(&mut slots);
        parsed.parse(&head).map_err(io::Error::other)?;
        let headers = owned(parsed.headers);
        Ok(Response {
            status: parsed.code.unwrap_or_default(),
            body: body(stream, &headers)?,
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
        find(&self.headers, name)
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

fn find<'a>(headers: &'a Headers, name: &str) -> Option<&'a str> {
    Some(
        &headers
            .iter()
            .find(|(each, _)| each.eq_ignore_ascii_case(name))?
            .1,
    )
}

fn owned(headers: &[httparse::Header]) -> Headers {
    headers
        .iter()
        .map(|each| (each.name.into(), String::from_utf8_lossy(each.value).into()))
        .collect()
}

fn until(mut stream: &TcpStream, end: &[u8]) -> io::Result<Vec<u8>> {
    let (mut bytes, mut buffer) = (Vec::new(), [0; 1024]);
    while !bytes.ends_with(end) {
        if bytes.len() >= LONGEST_HEAD {
            return Err(io::Error::other("the headers are too large"));
        }
        // Peeking leaves whatever follows `end` in the socket.
        let available = match stream.peek(&mut buffer) {
            Ok(0) => return Err(io::ErrorKind::UnexpectedEof.into()),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            other => other?,
        };
        let before = bytes.len();
        for &byte in &buffer[..available] {
            bytes.push(byte);
            if bytes.ends_with(end) {
                break;
            }
        }
        stream.read_exact(&mut buffer[..bytes.len() - before])?;
    }
    Ok(bytes)
}

fn body(mut stream: &TcpStream, headers: &Headers) -> io::Result<Vec<u8>> {
    let (mut body, lines) = (Vec::new(), stream);
    let mut take = |size: &str, radix| {
        let size = usize::from_str_radix(size.trim(), radix).map_err(io::Error::other)?;
        if size > LONGEST_BODY - body.len() {
            return Err(io::Error::other("the body is too large"));
        }
        let mut piece = vec![0; size];
        stream.read_exact(&mut piece)?;
        body.append(&mut piece);
        Ok(size)
    };
    if find(headers, "transfer-encoding").is_some() {
        while take(&String::from_utf8_lossy(&until(lines, b"\r\n")?), 16)? > 0 {
            until(lines, b"\r\n")?;
        }
        while until(lines, b"\r\n")? != b"\r\n" {}
    } else {
        take(find(headers, "content-length").unwrap_or("0"), 10)?;
    }
    Ok(body)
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
    if !body.is_empty() || find(headers, "content-length").is_none() {
        head += &format!("\r\nContent-Length: {}", body.len());
    }
    head += "\r\n\r\n";
    stream.write_all(&[head.as_bytes(), body].concat())
}
