//! # The first message of TLS: which name is asked for?
//!
//! A reverse proxy that serves a thousand names on one address has to choose a certificate before
//! anything is encrypted. It can: the first message of a client, the ClientHello, carries the name
//! in clear text (server name indication, SNI) and the protocols that the client speaks (ALPN).
//!
//! Write `peek_client_hello`. It gets all bytes that have come so far, and says what they are.
//!
//! 1. A ClientHello that is there as a whole gives its name, in lower case, and its protocols in
//!    their order. Without the extension there is no name, or there are no protocols. Other
//!    extensions, and bytes behind the message, do not matter.
//! 2. As long as the bytes can still become one, the answer is `Ok(None)`: one byte, half a record,
//!    half a message.
//! 3. The message may be spread over several records; their contents, put together, are the
//!    message. It is there as a whole when its last byte is, even if the record goes on.
//! 4. What cannot become one is `NotTls`, at once: a first byte that is not 22, a major version
//!    that is not 3, an empty record or one of more than 16,384 bytes, a message of a type that is
//!    not 1 or of more than 65,536 bytes. You may wait for the last byte of a length before you judge it.
//! 5. Lengths inside of the message are claims. One that points beyond its surroundings, a list
//!    with a rest that is no entry, an empty name or protocol, or a name that is not ASCII is
//!    `NotTls`. So is an extension that comes twice (RFC 8446, section 4.2), or a second host name:
//!    two readers might choose different ones. Nothing panics.
//!
//! The layout (RFC 8446, sections 5.1, 4 and 4.1.2; RFC 6066, section 3; RFC 7301, section 3.1);
//! `[n]` is a length of n bytes, big-endian, followed by that many bytes:
//!
//! ```text
//! record       type 22, version 3 x, [2] content
//! message      type 1, [3] of: version (2), random (32), [1] session id, [2] cipher suites,
//!              [1] compression methods, and then nothing, or [2] extensions
//! extension    number (2), [2] content
//! number 0     [2] list of: type 0 (1), [2] name           (server name; other types are passed over)
//! number 16    [2] list of: [1] protocol                   (ALPN)
//! ```
//!
//! An example: the bytes `22 3 1 0` give `Ok(None)`, and `71 69 84` (the beginning of `GET`) give
//! `Err(NotTls)`.
//!
//! How it is judged: the ClientHello of RFC 8448, section 3; hellos of rustls for TLS 1.2 and 1.3,
//! cut at every byte and spread over records in every way; each length in them made wrong; 20,000
//! mutated hellos.

/// What a client asks for in its first message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientHello {
    /// The name of the server, in lower case.
    pub sni: Option<String>,
    /// The protocols that the client speaks, the most wanted first: `h2`, `http/1.1`.
    pub alpn: Vec<Vec<u8>>,
}

/// These bytes are not the beginning of a ClientHello.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NotTls;

/// The type of a record that holds handshake messages.
const HANDSHAKE: u8 = 22;
/// The type of the message.
const CLIENT_HELLO: u8 = 1;
/// No record holds more.
const MAX_RECORD: usize = 16_384;
/// No message that is taken seriously is longer.
const MAX_MESSAGE: usize = 65_536;
/// The numbers of the two extensions.
const SERVER_NAME: u16 = 0;
const ALPN: u16 = 16;

/// What these bytes are: a ClientHello, its beginning (`None`), or something else.
pub fn peek_client_hello(bytes: &[u8]) -> Result<Option<ClientHello>, NotTls> {
    match message(bytes)? {
        Some(body) => client_hello(Reader(&body)).map(Some),
        None => Ok(None),
    }
}

/// The body of the first message, put together from its records; `None` while a part of it is missing.
fn message(bytes: &[u8]) -> Result<Option<Vec<u8>>, NotTls> {
    todo!("step 1: go from record to record; look at each byte as soon as it is there")
}

/// Reads the body of a ClientHello.
fn client_hello(mut body: Reader<'_>) -> Result<ClientHello, NotTls> {
    todo!("step 2: pass over five fields, then go from extension to extension")
}

/// The host name of a server_name extension, if it has one.
fn server_name(mut content: Reader<'_>) -> Result<Option<String>, NotTls> {
    todo!("step 3: a list of entries, and nothing behind it")
}

/// The protocols of an ALPN extension.
fn protocols(mut content: Reader<'_>) -> Result<Vec<Vec<u8>>, NotTls> {
    todo!("step 4: a list of protocols, and nothing behind it")
}

/// Given: reads from the front of some bytes; what is not there is `NotTls`.
struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The next `n` bytes.
    fn take(&mut self, n: usize) -> Result<&'a [u8], NotTls> {
        let (front, rest) = self.0.split_at_checked(n).ok_or(NotTls)?;
        self.0 = rest;
        Ok(front)
    }

    /// A number of `n` bytes, big-endian.
    fn number(&mut self, n: usize) -> Result<usize, NotTls> {
        let bytes = self.take(n)?;
        Ok(bytes
            .iter()
            .fold(0, |so_far, &byte| so_far << 8 | usize::from(byte)))
    }

    /// What stands behind its own length, which has `n` bytes.
    fn counted(&mut self, n: usize) -> Result<Reader<'a>, NotTls> {
        let len = self.number(n)?;
        Ok(Reader(self.take(len)?))
    }
}

#[cfg(test)]
mod tests;
