//! The backend's side of a request.

use std::net::{Shutdown, TcpStream};
use std::sync::Arc;
use std::time::Duration;

use socket2::SockRef;

use crate::message::{self, encode};
use crate::traffic::{Cause, State};
use crate::{CHUNKED, Gateway, LARGE, Message, chunk};

/// What a backend does with a call, once it has read the body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    /// It responds with this status, and with its name in the body.
    Status(u16),
    /// It closes the connection without a response.
    Close,
    /// It aborts the connection with a TCP reset (RST). On Windows, this is the same as `Close`.
    Reset,
    /// It sends something other than HTTP.
    Garbage,
    /// It keeps the connection open and sends nothing.
    Hang,
}

/// A response with status 200.
pub const OK: Reply = Reply::Status(200);

/// What a backend sends at a time when it drags out the head of its response.
#[derive(Clone, Copy, Debug)]
pub enum Trickle {
    /// One byte of a header, which defeats a deadline that is only checked between lines.
    Bytes,
    /// One header line, which defeats a timeout that restarts with each line.
    Lines,
}

/// A call whose head has arrived at a backend.
pub struct Call<'a> {
    /// The backend's name.
    pub backend: String,
    gateway: &'a Gateway,
    cause: Cause,
    index: usize,
}

impl<'a> Call<'a> {
    pub(crate) fn new(gateway: &'a Gateway, cause: Cause, index: usize) -> Self {
        let backend = gateway.traffic.state().incoming[index]
            .message
            .receiver
            .clone();
        Self {
            backend,
            gateway,
            cause,
            index,
        }
    }

    /// Waits until the body is complete or cut off, and returns what the backend has received.
    #[track_caller]
    pub fn message(&self) -> Message {
        self.gateway.wait(
            "the gateway must send the rest of the body, or close the connection",
            |state| {
                let incoming = &state.incoming[self.index];
                incoming.has_ended.then(|| incoming.message.clone())
            },
        )
    }

    /// Reads the call, replies to it, and returns it.
    #[track_caller]
    pub fn reply(&self, reply: Reply) -> Message {
        let message = self.message();
        match reply {
            Reply::Status(status) => {
                let body = usual_body(&message, status);
                self.respond(
                    status,
                    &[("Content-Length", &body.len().to_string())],
                    &body,
                );
            }
            Reply::Close => self.close(),
            // On Windows, `shutdown` doesn't wake the thread that owns the socket.
            Reply::Reset if cfg!(windows) => self.close(),
            Reply::Reset => self.reset(),
            Reply::Garbage => {
                self.record("sends something other than HTTP");
                self.send(b"-ERR unknown command\r\n\r\n");
                self.shut_down();
            }
            Reply::Hang => self.record("doesn't respond"),
        }
        message
    }

    /// Sends a head and `bytes` without adding any framing. Unless `headers` has `Connection`, it adds
    /// `Connection: close`.
    pub fn respond(&self, status: u16, headers: &[(&str, &str)], bytes: &[u8]) {
        let shown = headers.iter().filter(|(name, _)| *name != "Content-Length");
        let shown = String::from_iter(shown.map(|(name, value)| format!(" [{name}: {value}]")));
        self.record(&format!("responds with {status}{shown}"));
        let mut headers = headers.to_vec();
        if !headers.iter().any(|(name, _)| *name == "Connection") {
            headers.push(("Connection", "close"));
        }
        self.send(&encode(
            &format!("HTTP/1.1 {status} Status"),
            &headers,
            bytes,
        ));
    }

    /// Responds with 200, but takes twice `timeout_ms` for the head, without ever pausing long enough for a
    /// single read to time out. Returns whether the gateway closed the connection before the head ended.
    pub fn trickle_head(&self, trickle: Trickle, timeout_ms: u64) -> bool {
        let (unit, bytes) = match trickle {
            Trickle::Bytes => ("byte", "x"),
            Trickle::Lines => ("line", "x\r\nX-Slow: x"),
        };
        let pause = Duration::from_millis(timeout_ms / 5);
        self.record(&format!(
            "begins a 200 response, and sends one more {unit} of its head every {pause:?}"
        ));
        self.send(b"HTTP/1.1 200 Status\r\nConnection: close\r\nContent-Length: 0\r\nX-Slow: ");
        for _ in 0..10 {
            let is_closed = |state: &mut State| state.incoming[self.index].is_closed.then_some(());
            if self.gateway.traffic.wait(pause, is_closed).is_some() {
                self.record("finds the connection closed");
                return true;
            }
            self.send(bytes.as_bytes());
        }
        self.record("ends the head");
        self.send(b"\r\n\r\n");
        false
    }

    /// Sends a head and the first [`LARGE`] bytes of a chunked body.
    pub fn begin_download(&self, status: u16) {
        self.respond(status, &[CHUNKED], &[]);
        self.write(&chunk(&vec![b'x'; LARGE]));
    }

    /// Ends a chunked body.
    pub fn end_download(&self) {
        self.record("ends the body");
        self.send(&chunk(&[]));
    }

    /// Sends more of the body, without adding any framing.
    pub fn write(&self, bytes: &[u8]) {
        self.record(&format!("sends {} bytes of the body", bytes.len()));
        self.send(bytes);
    }

    /// Sends chunks until the gateway stops accepting them. Returns `false` if it accepts 128 MiB.
    pub fn flood(&self) -> bool {
        self.record("sends as much as the gateway accepts");
        self.stream().is_none_or(|it| message::flood(&it))
    }

    /// Closes the connection.
    pub fn close(&self) {
        self.record("closes the connection");
        self.shut_down();
    }

    /// Waits until about half of [`LARGE`] has arrived.
    #[track_caller]
    pub fn expect_streaming(&self) {
        self.gateway.wait_for_behavior(
            "the backend must get the start of a large body before its end is sent",
            |state| (state.incoming[self.index].bytes_read >= LARGE / 2).then_some(()),
        );
    }

    /// Waits until the gateway has closed the connection.
    #[track_caller]
    pub fn expect_closed(&self) {
        self.gateway.wait_for_behavior(
            "the gateway must close the connection of a call that it abandons",
            |state| state.incoming[self.index].is_closed.then_some(()),
        );
    }

    fn stream(&self) -> Option<Arc<TcpStream>> {
        self.gateway.traffic.state().incoming[self.index]
            .stream
            .upgrade()
    }

    fn send(&self, bytes: &[u8]) {
        if let Some(stream) = self.stream() {
            message::write(&stream, bytes);
        }
    }

    fn reset(&self) {
        self.record("resets the connection");
        if let Some(stream) = self.stream() {
            SockRef::from(&*stream)
                .set_linger(Some(Duration::ZERO))
                .ok();
            // This sends nothing, but makes the reading thread drop the socket.
            stream.shutdown(Shutdown::Read).ok();
        }
    }

    fn shut_down(&self) {
        if let Some(stream) = self.stream() {
            stream.shutdown(Shutdown::Write).ok();
        }
    }

    fn record(&self, action: &str) {
        self.gateway
            .traffic
            .record(&self.cause, format!("  backend {} {action}", self.backend));
    }
}

/// Returns the body that [`Reply::Status`] sends.
pub(crate) fn usual_body(call: &Message, status: u16) -> Vec<u8> {
    if call.line.starts_with("HEAD ") || matches!(status, 204 | 304) {
        return Vec::new();
    }
    format!("{status} from backend {}", call.receiver).into()
}
