use std::collections::BTreeSet;

/// What a client requests in its first message.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientHello {
    /// The server name, in lowercase.
    pub sni: Option<String>,
    /// The protocols the client supports, in order of preference, such as `h2` and `http/1.1`.
    pub alpn: Vec<Vec<u8>>,
}

/// The input is not the start of a ClientHello.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NotTls;

/// The record type for handshake messages.
const HANDSHAKE: u8 = 22;
/// The handshake message type of a ClientHello.
const CLIENT_HELLO: u8 = 1;
/// The maximum length of a record's content.
const MAX_RECORD: usize = 16_384;
/// The maximum message length that we accept.
const MAX_MESSAGE: usize = 65_536;
/// The numbers of the two extensions.
const SERVER_NAME: u16 = 0;
const ALPN: u16 = 16;
/// Every version of TLS has this major version in its records.
const MAJOR_VERSION: u8 = 3;
/// The type of a hostname in the server_name extension.
const HOST_NAME: usize = 0;

/// Classifies the input as a complete ClientHello, an incomplete one (`None`) or something else.
pub fn peek_client_hello(bytes: &[u8]) -> Result<Option<ClientHello>, NotTls> {
    match message(bytes)? {
        Some(body) => client_hello(Reader(&body)).map(Some),
        None => Ok(None),
    }
}

/// Reassembles the body of the first message from its records. Returns `None` if it is incomplete.
fn message(bytes: &[u8]) -> Result<Option<Vec<u8>>, NotTls> {
    let mut message = Vec::new();
    let mut rest = bytes;
    loop {
        // Don't wait for the whole header, because a client of another protocol may never send it.
        if rest.first().is_some_and(|&kind| kind != HANDSHAKE)
            || rest.get(1).is_some_and(|&major| major != MAJOR_VERSION)
        {
            return Err(NotTls);
        }

        // A record's header has the type (1 byte), the version (2) and the length (2).
        let Some((&[_, _, _, high, low], content)) = rest.split_first_chunk::<5>() else {
            return Ok(None);
        };
        let len = usize::from(u16::from_be_bytes([high, low]));
        if len == 0 || len > MAX_RECORD {
            return Err(NotTls);
        }

        let received = len.min(content.len());
        message.extend_from_slice(&content[..received]);
        // Check even if the record is incomplete, because its first bytes may be enough to decide.
        if let Some(body) = complete_body(&message)? {
            return Ok(Some(body));
        }
        if received < len {
            return Ok(None);
        }
        rest = &content[len..];
    }
}

/// Returns the body of a message once it is complete.
fn complete_body(message: &[u8]) -> Result<Option<Vec<u8>>, NotTls> {
    if message.first().is_some_and(|&kind| kind != CLIENT_HELLO) {
        return Err(NotTls);
    }

    // A message's header has the type (1 byte) and the length (3).
    let Some((&[_, high, middle, low], body)) = message.split_first_chunk::<4>() else {
        return Ok(None);
    };
    let len = u32::from_be_bytes([0, high, middle, low]) as usize;
    if len > MAX_MESSAGE {
        return Err(NotTls);
    }
    Ok(body.get(..len).map(<[u8]>::to_vec))
}

/// Parses the body of a ClientHello.
fn client_hello(mut body: Reader<'_>) -> Result<ClientHello, NotTls> {
    let mut hello = ClientHello {
        sni: None,
        alpn: Vec::new(),
    };

    let _version_and_random = body.take(2 + 32)?;
    let _session_id = body.counted(1)?;
    let _cipher_suites = body.counted(2)?;
    let _compression_methods = body.counted(1)?;

    // The extensions are optional before TLS 1.3.
    if body.is_empty() {
        return Ok(hello);
    }
    let mut extensions = body.counted(2)?;
    if !body.is_empty() {
        return Err(NotTls);
    }

    let mut seen = BTreeSet::new();
    while !extensions.is_empty() {
        let number = extensions.number(2)?;
        let content = extensions.counted(2)?;
        // With a duplicate, a proxy and its backend might each use a different value.
        if !seen.insert(number) {
            return Err(NotTls);
        }
        if number == usize::from(SERVER_NAME) {
            hello.sni = server_name(content)?;
        } else if number == usize::from(ALPN) {
            hello.alpn = protocols(content)?;
        }
    }
    Ok(hello)
}

/// Returns the hostname in a server_name extension, if there is one.
fn server_name(mut content: Reader<'_>) -> Result<Option<String>, NotTls> {
    let mut list = content.counted(2)?;
    if !content.is_empty() {
        return Err(NotTls);
    }

    let mut found = None;
    while !list.is_empty() {
        let kind = list.number(1)?;
        let Reader(name) = list.counted(2)?;
        if kind != HOST_NAME {
            continue;
        }
        if name.is_empty() || !name.is_ascii() {
            return Err(NotTls);
        }

        let name = String::from_utf8_lossy(name).to_ascii_lowercase();
        if found.replace(name).is_some() {
            return Err(NotTls);
        }
    }
    Ok(found)
}

/// Returns the protocols in an ALPN extension.
fn protocols(mut content: Reader<'_>) -> Result<Vec<Vec<u8>>, NotTls> {
    let mut list = content.counted(2)?;
    if !content.is_empty() {
        return Err(NotTls);
    }

    let mut found = Vec::new();
    while !list.is_empty() {
        let Reader(protocol) = list.counted(1)?;
        if protocol.is_empty() {
            return Err(NotTls);
        }
        found.push(protocol.to_vec());
    }
    Ok(found)
}

/// Given: a cursor over a byte slice. Reading past the end returns `NotTls`.
struct Reader<'a>(&'a [u8]);

impl<'a> Reader<'a> {
    fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Reads the next `n` bytes.
    fn take(&mut self, n: usize) -> Result<&'a [u8], NotTls> {
        let (front, rest) = self.0.split_at_checked(n).ok_or(NotTls)?;
        self.0 = rest;
        Ok(front)
    }

    /// Reads an `n`-byte big-endian number.
    fn number(&mut self, n: usize) -> Result<usize, NotTls> {
        let bytes = self.take(n)?;
        Ok(bytes
            .iter()
            .fold(0, |so_far, &byte| so_far << 8 | usize::from(byte)))
    }

    /// Reads a field that has an `n`-byte length prefix.
    fn counted(&mut self, n: usize) -> Result<Reader<'a>, NotTls> {
        let len = self.number(n)?;
        Ok(Reader(self.take(len)?))
    }
}

#[cfg(test)]
mod tests;
