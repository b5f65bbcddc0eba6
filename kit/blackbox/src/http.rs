//! A minimal HTTP/1.1 client.

use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

/// How long the service may take to respond.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(10);

const MAX_RESPONSE_BYTES: u64 = 16 * 1024 * 1024;

/// A request as the test wrote it.
#[derive(Clone, Default)]
pub(crate) struct Outgoing {
    pub(crate) method: String,
    pub(crate) path: String,
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) body: Vec<u8>,
}

#[derive(Debug)]
pub(crate) struct Incoming {
    pub(crate) status: u16,
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) body: Vec<u8>,
}

/// The reason why there is no response.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Error {
    Refused,
    Closed,
    Truncated,
    TimedOut,
    TooLarge,
    /// Contains the bytes that aren't valid HTTP.
    Malformed(String),
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::TimedOut | ErrorKind::WouldBlock => Self::TimedOut,
            ErrorKind::ConnectionRefused => Self::Refused,
            _ => Self::Closed,
        }
    }
}

impl Error {
    /// Returns the failure message for the request that `subject` describes.
    pub(crate) fn message(&self, subject: &str) -> String {
        let problem = match self {
            Self::Refused => "the service refused the connection",
            Self::Closed => "the service closed the connection",
            Self::Truncated => "the service closed the connection partway through it",
            Self::TooLarge => "the service sent more than 16 MiB",
            Self::Malformed(_) => "what the service sent is not valid HTTP",
            // backlings recognizes this wording and stops the run.
            Self::TimedOut => {
                return format!(
                    "timed out after {} s without a complete response. Is the service blocked, or \
                     is its Content-Length missing or wrong? While testing: {subject}",
                    TIMEOUT.as_secs()
                );
            }
        };
        format!("{subject}: expected a response, but {problem}")
    }
}

pub(crate) fn header<'a>(headers: &'a [(String, String)], name: &str) -> Option<&'a str> {
    let found = headers
        .iter()
        .find(|(key, _)| key.eq_ignore_ascii_case(name));
    found.map(|(_, value)| value.as_str())
}

impl Outgoing {
    pub(crate) fn new(method: &str, path: &str) -> Self {
        Self {
            method: method.into(),
            path: path.into(),
            ..Self::default()
        }
    }

    /// Connects, and sends the headers and the first `body_bytes` bytes of the body.
    pub(crate) fn begin(&self, address: SocketAddr, body_bytes: usize) -> Result<TcpStream, Error> {
        let mut stream = TcpStream::connect_timeout(&address, TIMEOUT)?;
        // These fail only if the connection is already closed, which reading will report.
        stream.set_nodelay(true).ok();
        stream.set_write_timeout(Some(TIMEOUT)).ok();
        let message = [self.head(address).as_bytes(), &self.body[..body_bytes]].concat();
        // A service may respond and close the connection before it has read the whole body.
        stream.write_all(&message).ok();
        Ok(stream)
    }

    pub(crate) fn receive(&self, stream: &TcpStream) -> Result<Incoming, Error> {
        let deadline = Instant::now() + TIMEOUT;
        read_response(Timed { stream, deadline }, self.method == "HEAD")
    }

    pub(crate) fn send(&self, address: SocketAddr) -> Result<Incoming, Error> {
        self.receive(&self.begin(address, self.body.len())?)
    }

    fn head(&self, address: SocketAddr) -> String {
        let mut defaults = vec![
            ("Host", address.to_string()),
            ("Connection", "close".into()),
        ];
        let expects_body = ["POST", "PUT", "PATCH"].contains(&self.method.as_str());
        let is_encoded = header(&self.headers, "Transfer-Encoding").is_some();
        if (expects_body || !self.body.is_empty()) && !is_encoded {
            defaults.push(("Content-Length", self.body.len().to_string()));
        }
        defaults.retain(|(name, _)| header(&self.headers, name).is_none());
        let mut head = format!("{} {} HTTP/1.1\r\n", self.method, self.path);
        for (name, value) in defaults {
            head += &format!("{name}: {value}\r\n");
        }
        for (name, value) in &self.headers {
            head += &format!("{name}: {value}\r\n");
        }
        head + "\r\n"
    }
}

/// Applies one deadline to all reads, so that a trickle of bytes can't extend it.
struct Timed<'a> {
    stream: &'a TcpStream,
    deadline: Instant,
}

impl Read for Timed<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let left = self.deadline.saturating_duration_since(Instant::now());
        if left.is_zero() {
            return Err(ErrorKind::TimedOut.into());
        }
        // On macOS, this fails once the peer has closed the connection.
        self.stream.set_read_timeout(Some(left)).ok();
        match self.stream.read(buffer) {
            // A service that closes a connection without reading the whole request resets it.
            Err(error) if error.kind() == ErrorKind::ConnectionReset => Ok(0),
            result => result,
        }
    }
}

fn read_response(source: impl Read, is_head: bool) -> Result<Incoming, Error> {
    let mut reader = BufReader::new(source.take(MAX_RESPONSE_BYTES));
    let response = read_message(&mut reader, is_head);
    if reader.get_ref().limit() == 0 {
        return Err(Error::TooLarge);
    }
    response
}

fn read_message(reader: &mut impl BufRead, is_head: bool) -> Result<Incoming, Error> {
    let mut response = read_head(reader)?;
    while (100..200).contains(&response.status) {
        response = read_head(reader)?;
    }
    if is_head || [204, 304].contains(&response.status) {
        return Ok(response);
    }
    let encoding = header(&response.headers, "Transfer-Encoding");
    if encoding.is_some_and(|encoding| encoding.eq_ignore_ascii_case("chunked")) {
        read_chunks(reader, &mut response.body)?;
    } else if let Some(length) = header(&response.headers, "Content-Length") {
        let invalid = |_| Error::Malformed(format!("Content-Length: {length}"));
        read_exactly(reader, length.parse().map_err(invalid)?, &mut response.body)?;
    } else {
        reader.read_to_end(&mut response.body)?;
    }
    Ok(response)
}

fn read_head(reader: &mut impl BufRead) -> Result<Incoming, Error> {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_string();
    let mut head = Vec::new();
    loop {
        if reader.read_until(b'\n', &mut head)? == 0 {
            return Err(if head.is_empty() {
                Error::Closed
            } else {
                Error::Truncated
            });
        }
        let mut headers = [httparse::EMPTY_HEADER; 100];
        let mut parsed = httparse::Response::new(&mut headers);
        let progress = parsed.parse(&head);
        if progress
            .map_err(|_| Error::Malformed(text(&head)))?
            .is_complete()
        {
            let headers = parsed.headers.iter();
            return Ok(Incoming {
                status: parsed.code.unwrap_or_default(),
                headers: headers.map(|h| (h.name.into(), text(h.value))).collect(),
                body: Vec::new(),
            });
        }
    }
}

fn read_chunks(reader: &mut impl BufRead, body: &mut Vec<u8>) -> Result<(), Error> {
    loop {
        let mut line = Vec::new();
        reader.read_until(b'\n', &mut line)?;
        match httparse::parse_chunk_size(&line) {
            Ok(httparse::Status::Complete((_, 0))) => return Ok(()),
            Ok(httparse::Status::Complete((_, size))) => read_exactly(reader, size, body)?,
            Ok(httparse::Status::Partial) => return Err(Error::Truncated),
            Err(_) => return Err(Error::Malformed(String::from_utf8_lossy(&line).into())),
        }
        reader.skip_until(b'\n')?;
    }
}

fn read_exactly(reader: &mut impl Read, length: u64, body: &mut Vec<u8>) -> Result<(), Error> {
    if reader.take(length).read_to_end(body)? as u64 == length {
        Ok(())
    } else {
        Err(Error::Truncated)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn body(response: &str) -> Result<String, Error> {
        let response = read_response(response.as_bytes(), false)?;
        Ok(String::from_utf8(response.body).unwrap())
    }

    #[test]
    fn every_kind_of_framing_gives_the_same_body() {
        for response in [
            "HTTP/1.1 200 OK\r\ncontent-length: 5\r\n\r\nhello, and more",
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhe\r\n3;x\r\nllo\r\n0\r\n\r\n",
            "HTTP/1.0 200 OK\r\n\r\nhello",
            "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\n\r\nhello",
        ] {
            assert_eq!(body(response), Ok("hello".into()), "{response}");
        }
    }

    #[test]
    fn broken_responses_are_told_apart() {
        assert_eq!(body(""), Err(Error::Closed));
        assert_eq!(body("hello\n"), Err(Error::Malformed("hello".into())));
        let short = "HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhe";
        assert_eq!(body(short), Err(Error::Truncated));
        let endless = b"HTTP/1.0 200 OK\r\n\r\n".chain(io::repeat(b'x'));
        assert_eq!(read_response(endless, false).unwrap_err(), Error::TooLarge);
    }
}
