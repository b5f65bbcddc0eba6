//! A minimal HTTP/1.1 client.

use std::io::{self, BufRead, BufReader, ErrorKind, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use subprocess::report;
use test_events::Kind;

use crate::record_received;
use crate::wire::Timed;
use crate::wire::http::{MAX_RESPONSE_BYTES, header, read_body, read_response_head};

/// How long the service may take to respond.
pub(crate) const TIMEOUT: Duration = Duration::from_secs(10);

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
    /// The response didn't begin in time.
    TimedOut,
    /// The response began, but didn't end in time.
    Stalled,
    TooLarge,
    /// Contains the bytes that aren't valid HTTP.
    Malformed(String),
}

impl From<io::Error> for Error {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            ErrorKind::TimedOut | ErrorKind::WouldBlock => Self::TimedOut,
            ErrorKind::ConnectionRefused => Self::Refused,
            ErrorKind::UnexpectedEof => Self::Truncated,
            ErrorKind::InvalidData => Self::Malformed(error.to_string()),
            _ => Self::Closed,
        }
    }
}

impl Error {
    /// Returns the failure message for the request that `subject` describes.
    pub(crate) fn message(&self, subject: &str) -> String {
        let no_response = |problem: &str| format!("{subject}: expected a response, but {problem}");
        let timed_out = |problem: &str| {
            report::timed_out(&format!("{} s {problem}", TIMEOUT.as_secs()), subject)
        };

        match self {
            Self::Refused => no_response("the service refused the connection"),
            Self::Closed => {
                Kind::ClosedConnection.of(no_response("the service closed the connection"))
            }
            Self::Truncated => Kind::ClosedConnection.of(no_response(
                "the service closed the connection partway through it",
            )),
            Self::TooLarge => report::flood(&no_response("the service sent more than 16 MiB")),
            Self::Malformed(_) => no_response("what the service sent is not valid HTTP"),
            Self::TimedOut => timed_out(
                "before the service began to respond. Is the handler blocked, or doing something \
                 slow?",
            ),
            Self::Stalled => {
                timed_out("in the middle of the response. Is its Content-Length missing or wrong?")
            }
        }
    }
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
        connect_and_write(
            address,
            &[self.head(address).as_bytes(), &self.body[..body_bytes]].concat(),
        )
    }

    /// Connects, and sends everything but the last byte, which it returns.
    pub(crate) fn send_all_but_last(&self, address: SocketAddr) -> Result<(TcpStream, u8), Error> {
        let mut message = [self.head(address).as_bytes(), &self.body].concat();
        let last = message.pop().expect("a request has a head");
        Ok((connect_and_write(address, &message)?, last))
    }

    pub(crate) fn receive(&self, stream: &TcpStream) -> Result<Incoming, Error> {
        let source = Observed {
            source: Timed::new(stream, TIMEOUT),
            bytes: 0,
        };
        read_response(source, self.method == "HEAD")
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

/// Tells the current wait how much of a response has arrived.
struct Observed<R> {
    source: R,
    bytes: usize,
}

impl<R: Read> Read for Observed<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        record_received(|| match self.bytes {
            0 => "nothing".into(),
            bytes => format!("an unfinished response of {bytes} bytes"),
        });

        let count = self.source.read(buffer)?;
        self.bytes += count;
        Ok(count)
    }
}

fn connect_and_write(address: SocketAddr, bytes: &[u8]) -> Result<TcpStream, Error> {
    let mut stream = TcpStream::connect_timeout(&address, TIMEOUT)?;
    // These fail only if the connection is already closed, which reading will report.
    stream.set_nodelay(true).ok();
    stream.set_write_timeout(Some(TIMEOUT)).ok();
    // A service may respond and close the connection before it has read the whole body.
    stream.write_all(bytes).ok();
    Ok(stream)
}

fn read_response(source: impl Read, is_head: bool) -> Result<Incoming, Error> {
    let mut reader = BufReader::new(source.take(MAX_RESPONSE_BYTES));
    let response = read_message(&mut reader, is_head);
    match (response, reader.get_ref().limit()) {
        (_, 0) => Err(Error::TooLarge),
        (Err(Error::TimedOut), ..MAX_RESPONSE_BYTES) => Err(Error::Stalled),
        (response, _) => response,
    }
}

fn read_message(reader: &mut impl BufRead, is_head: bool) -> Result<Incoming, Error> {
    let mut response = read_without_body(reader)?;
    while (100..200).contains(&response.status) {
        response = read_without_body(reader)?;
    }
    if is_head || [204, 304].contains(&response.status) {
        return Ok(response);
    }
    if let Some(body) = read_body(reader, &response.headers)? {
        response.body = body;
    } else {
        reader.read_to_end(&mut response.body)?;
    }
    Ok(response)
}

fn read_without_body(reader: &mut impl BufRead) -> Result<Incoming, Error> {
    if reader.fill_buf()?.is_empty() {
        return Err(Error::Closed);
    }
    let (status, headers) = read_response_head(reader)?;
    Ok(Incoming {
        status,
        headers,
        body: Vec::new(),
    })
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
    fn a_slow_handler_is_told_apart_from_an_unfinished_body() {
        struct Silence;
        impl Read for Silence {
            fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
                Err(ErrorKind::TimedOut.into())
            }
        }
        let error = |sent: &[u8]| read_response(sent.chain(Silence), false).unwrap_err();
        assert_eq!(error(b""), Error::TimedOut);
        assert_eq!(error(b"HTTP/1.1 200 OK\r\n\r\n"), Error::Stalled);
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
