//! The tests' WebSocket client.

use tcp_tests::{Client, Parsed, ReadError, Server, patience, show};

pub const FIN: u8 = 0x80;
pub const CONTINUATION: u8 = 0;
pub const TEXT: u8 = 1;
pub const BINARY: u8 = 2;
pub const CLOSE: u8 = 8;
pub const PING: u8 = 9;
pub const PONG: u8 = 10;

/// The example in RFC 6455, section 1.3.
pub const KEY: &str = "dGhlIHNhbXBsZSBub25jZQ==";
pub const ACCEPT: &str = "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=";

/// Returns a handshake request. Each of the extra `headers` ends with CRLF.
pub fn request(headers: &str) -> String {
    format!(
        "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n\
         Sec-WebSocket-Key: {KEY}\r\nSec-WebSocket-Version: 13\r\n{headers}\r\n"
    )
}

/// Returns the head of a response. `status` is a code such as "403", or a class such as "4xx".
#[track_caller]
pub fn expect_status(client: &mut Client, status: &str) -> String {
    let head = client.read_until("an HTTP response", "\r\n\r\n");
    let head = String::from_utf8_lossy(&head).into_owned();
    let code = head.split(' ').nth(1).unwrap_or_default();
    if !head.starts_with("HTTP/1.") || !code.starts_with(status.trim_end_matches('x')) {
        let message = format!("{} expected status {status}", client.name());
        client.fail_with(&message, &[("Received:", head)]);
    }
    head
}

#[track_caller]
pub fn expect_upgrade(client: &mut Client, accept: &str) {
    let head = expect_status(client, "101");
    for (name, expected) in [
        ("Upgrade", "websocket"),
        ("Connection", "Upgrade"),
        ("Sec-WebSocket-Accept", accept),
    ] {
        let mut headers = head.lines().filter_map(|line| line.split_once(':'));
        let header = headers.find(|it| it.0.eq_ignore_ascii_case(name));
        let value = header.map_or("", |it| it.1.trim());
        if !value.eq_ignore_ascii_case(expected) || (expected == accept && value != accept) {
            let message = format!("expected the header `{name}: {expected}`");
            client.fail_with(&message, &[("Received:", head)]);
        }
    }
}

/// Returns a masked frame. `first` is its first byte, such as `FIN | TEXT`.
pub fn frame(first: u8, payload: impl AsRef<[u8]>) -> Vec<u8> {
    let payload = payload.as_ref();
    frame_with_mask(first, [0x37, first, 0xfa, payload.len() as u8], payload)
}

fn frame_with_mask(first: u8, mask: [u8; 4], payload: &[u8]) -> Vec<u8> {
    let head = match payload.len() {
        length @ ..=125 => vec![first, 0x80 | length as u8],
        length @ ..=0xffff => [[first, 0x80 | 126], (length as u16).to_be_bytes()].concat(),
        length => [&[first, 0x80 | 127], &(length as u64).to_be_bytes()[..]].concat(),
    };
    let masked = payload.iter().zip(mask.iter().cycle()).map(|(a, b)| a ^ b);
    head.into_iter().chain(mask).chain(masked).collect()
}

/// Parses a server's frame into its first byte and its payload.
fn parse_frame(bytes: &[u8]) -> Parsed<(u8, Vec<u8>)> {
    let (start, length) = match *bytes {
        [first, ..] if first & 0x70 != 0 => {
            return Err("received something that isn't a frame".into());
        }
        [_, 128..=255, ..] => return Err("the server's frame has the mask bit set".into()),
        [_, 127, ..] | [_, 126, 0, ..=125, ..] => {
            return Err("the frame's length isn't in its shortest form".into());
        }
        [_, 126, high, low, ..] => (4, usize::from(u16::from_be_bytes([high, low]))),
        [_, length @ ..=125, ..] => (2, usize::from(length)),
        _ => return Ok(None),
    };
    let payload = bytes.get(start..start + length);
    Ok(payload.map(|it| ((bytes[0], it.to_vec()), start + length)))
}

pub struct WebSocket {
    pub tcp: Client,
}

impl WebSocket {
    /// A client called "slow" gets a small receive buffer.
    #[track_caller]
    pub fn open(server: &Server, name: &str) -> Self {
        let mut tcp = server.connect_to_second_port(name, name == "slow");
        tcp.send(request(""));
        expect_upgrade(&mut tcp, ACCEPT);
        Self { tcp }
    }

    /// Sends a message with a masking key of zeros, so that you can read it in a failure report.
    #[track_caller]
    pub fn send(&mut self, text: &str) {
        self.tcp
            .send(frame_with_mask(FIN | TEXT, [0; 4], text.as_bytes()));
    }

    /// Returns the payload of the next message or control frame, which must have this opcode.
    #[track_caller]
    pub fn read(&mut self, what: &str, mut opcode: u8) -> Vec<u8> {
        let mut message = Vec::new();
        loop {
            let (first, payload) = self.tcp.read_with(what, parse_frame);
            if first == FIN | PING {
                self.tcp.send(frame(FIN | PONG, payload));
                continue;
            }
            if first & !FIN != opcode {
                self.fail(
                    what,
                    format!("opcode {} with {}", first & !FIN, show(payload)),
                );
            }
            message.extend(payload);
            if first & FIN != 0 {
                return message;
            }
            opcode = CONTINUATION;
        }
    }

    #[track_caller]
    pub fn expect(&mut self, text: &str) {
        self.expect_payload("the text message", TEXT, text.as_bytes());
    }

    #[track_caller]
    pub fn expect_payload(&mut self, kind: &str, opcode: u8, expected: &[u8]) {
        let what = format!("{kind} {}", show(expected));
        let payload = self.read(&what, opcode);
        if payload != expected {
            self.fail(&what, show(payload));
        }
    }

    /// Completes a closing handshake that the server starts because of `cause`.
    #[track_caller]
    pub fn expect_close(&mut self, code: u16, cause: &str) {
        let what = format!("close code {code} after {cause}");
        let received = self.read(&what, CLOSE).first_chunk().copied();
        match received.map(u16::from_be_bytes) {
            Some(it) if it == code => self.tcp.send(frame(FIN | CLOSE, code.to_be_bytes())),
            Some(other) => self.fail(&what, format!("code {other}")),
            None => self.fail(&what, "no code".into()),
        }
        self.tcp.read_to_end();
    }

    /// Closing a socket with unread input resets it, which can destroy the close frame.
    #[track_caller]
    pub fn expect_close_or_reset(&mut self, code: u16, cause: &str) {
        let after_pings = |bytes: &[u8]| {
            let mut end = 0;
            while let Some((frame, length)) = parse_frame(&bytes[end..])? {
                end += length;
                if frame.0 != FIN | PING {
                    return Ok(Some((frame, end)));
                }
            }
            Ok(None)
        };
        match self.tcp.try_read_with(patience(), after_pings) {
            Ok((first, payload))
                if first == FIN | CLOSE && payload.starts_with(&code.to_be_bytes()) => {}
            Err(ReadError::Closed) => {}
            _ => self
                .tcp
                .fail(&format!("expected close code {code} after {cause}")),
        }
    }

    #[track_caller]
    fn fail(&self, what: &str, received: String) -> ! {
        let message = format!("{} expected {what}", self.tcp.name());
        self.tcp.fail_with(&message, &[("Received:", received)])
    }
}
