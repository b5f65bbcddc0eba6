//! HTTP messages, as the clients and the backends write and receive them.

use std::io::Write;
use std::net::TcpStream;
use std::time::Duration;

use http_tests::wire::http::Headers;
use tcp_tests::patience;

use crate::interval::is_overloaded;

/// The header of a body whose length isn't known in advance.
pub const CHUNKED: (&str, &str) = ("Transfer-Encoding", "chunked");

/// A number of bytes that is well above what a gateway may hold back.
pub const LARGE: usize = 256 * 1024;

/// More than the socket buffers of two connections can hold.
const FLOOD_BYTES: usize = 128 * 1024 * 1024;

/// More than those buffers usually hold.
const USUAL_BUFFER_BYTES: usize = 16 * 1024 * 1024;

/// A call or a response that the gateway has sent.
#[derive(Clone, Debug, Default)]
pub struct Message {
    /// The name of the backend that received it, or "the client".
    pub receiver: String,
    /// A call's method and target, such as `GET /orders`.
    pub line: String,
    /// A response's status, once its head has arrived.
    pub status: Option<u16>,
    /// The headers, in their order.
    pub headers: Headers,
    /// The body, if all of it has arrived.
    pub body: Option<Vec<u8>>,
}

impl Message {
    /// Returns the value of each header line called `name`.
    pub fn values(&self, name: &str) -> Vec<&str> {
        let lines = self
            .headers
            .iter()
            .filter(|(it, _)| it.eq_ignore_ascii_case(name));
        lines.map(|(_, value)| value.as_str()).collect()
    }

    /// Returns the values of the header `name`, joined with commas.
    pub fn header(&self, name: &str) -> Option<String> {
        let values = self.values(name);
        (!values.is_empty()).then(|| values.join(", "))
    }
}

/// Returns `data` in chunked encoding. An empty chunk ends the body.
pub fn chunk(data: &[u8]) -> Vec<u8> {
    [format!("{:x}\r\n", data.len()).as_bytes(), data, b"\r\n"].concat()
}

pub(crate) fn encode(line: &str, headers: &[(&str, &str)], body: &[u8]) -> Vec<u8> {
    let headers = String::from_iter(
        headers
            .iter()
            .map(|(name, value)| format!("{name}: {value}\r\n")),
    );
    [format!("{line}\r\n{headers}\r\n").as_bytes(), body].concat()
}

/// Ignores errors, because the gateway may close a connection early. The test checks what arrives.
pub(crate) fn write(mut stream: &TcpStream, bytes: &[u8]) {
    stream.set_write_timeout(Some(patience())).ok();
    stream.write_all(bytes).ok();
}

/// Writes chunks, and returns whether the gateway stopped accepting them at some point.
pub(crate) fn flood(mut stream: &TcpStream) -> bool {
    let chunk = chunk(&vec![b'x'; LARGE]);
    (0..FLOOD_BYTES).step_by(LARGE).any(|sent| {
        // A gateway that is collecting garbage or waiting for the CPU also stops reading, but briefly.
        let is_doubtful = sent > USUAL_BUFFER_BYTES || is_overloaded();
        let pause = Duration::from_millis(if is_doubtful { 1000 } else { 100 });
        stream.set_write_timeout(Some(pause)).ok();
        stream.write_all(&chunk).is_err()
    })
}
