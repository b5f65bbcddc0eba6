/// The maximum size in bytes of a head, trailer section or chunk-size line, including line endings.
pub const MAX_HEAD: usize = 8192;

/// A header field's name and value.
pub type Header = (String, String);

/// The request line and headers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    pub method: String,
    pub target: String,
    /// 0 for HTTP/1.0, and 1 for HTTP/1.1 and versions treated as 1.1.
    pub minor: u8,
    pub headers: Vec<Header>,
}

impl Head {
    /// Returns the values of all headers with the given name.
    pub fn values<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        let fields = self.headers.iter();
        fields
            .filter(move |(field, _)| field.eq_ignore_ascii_case(name))
            .map(|(_, value)| value.as_str())
    }
}

/// A part of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    Head(Head),
    Body(Vec<u8>),
    Trailers(Vec<Header>),
    End,
}

/// A parse error, with the status code to respond with.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadRequest {
    pub status: u16,
}

const BAD: BadRequest = BadRequest { status: 400 };

/// Parses requests from input that may be split anywhere.
pub struct RequestParser {
    max_body: u64,
    buffer: Vec<u8>,
    state: State,
}

/// What the parser expects next.
#[derive(Clone, Copy)]
enum State {
    Head,
    /// This many body bytes.
    Body(u64),
    /// A chunk-size line. Holds the body size so far.
    ChunkSize(u64),
    /// Chunk data. Holds the bytes left in the chunk and the body size so far, including this
    /// chunk.
    Chunk(u64, u64),
    /// The CRLF after a chunk. Holds the body size so far.
    ChunkEnd(u64),
    Trailers,
    Nothing(BadRequest),
}

impl RequestParser {
    /// Creates a parser that accepts bodies of up to `max_body` bytes.
    pub fn new(max_body: u64) -> Self {
        Self {
            max_body,
            buffer: Vec::new(),
            state: State::Head,
        }
    }

    /// Appends input.
    pub fn feed(&mut self, bytes: &[u8]) {
        self.buffer.extend_from_slice(bytes);
    }

    /// Returns the next event, or `None` if more input is needed.
    #[expect(clippy::should_implement_trait)]
    pub fn next(&mut self) -> Result<Option<Event>, BadRequest> {
        let event = self.step();
        if let Err(bad) = event {
            self.state = State::Nothing(bad);
        }
        event
    }

    /// Removes and returns everything up to and including `end`, if it is in the buffer. Fails with
    /// 431 if `end` can no longer arrive within `MAX_HEAD` bytes.
    fn take_until(&mut self, end: &[u8]) -> Result<Option<Vec<u8>>, BadRequest> {
        // Search only up to the limit, so that the result doesn't depend on how the input is split.
        let searchable = &self.buffer[..self.buffer.len().min(MAX_HEAD)];
        match find(searchable, end) {
            Some(at) => Ok(Some(self.buffer.drain(..at + end.len()).collect())),
            None if self.buffer.len() >= MAX_HEAD => Err(BadRequest { status: 431 }),
            None => Ok(None),
        }
    }

    /// Removes and returns at most `n` bytes from the buffer.
    fn take_up_to(&mut self, n: u64) -> Vec<u8> {
        let n = n.min(self.buffer.len() as u64) as usize;
        self.buffer.drain(..n).collect()
    }

    /// Advances the state machine until it produces an event.
    fn step(&mut self) -> Result<Option<Event>, BadRequest> {
        loop {
            match self.state {
                State::Nothing(bad) => return Err(bad),
                State::Head => {
                    // Some clients send an extra CRLF after a body.
                    while self.buffer.starts_with(CRLF) {
                        self.buffer.drain(..CRLF.len());
                    }

                    // Choose the status in case the head turns out to be too long. If even the
                    // request line exceeds the limit, it's 414 URI Too Long instead of 431.
                    let status = match find(&self.buffer, CRLF) {
                        Some(at) if at + CRLF.len() <= MAX_HEAD => 431,
                        _ => 414,
                    };
                    let block = self.take_until(b"\r\n\r\n");
                    let Some(block) = block.map_err(|_| BadRequest { status })? else {
                        return Ok(None);
                    };

                    let head = parse_head(&block)?;
                    self.state = framing(&head, self.max_body)?;
                    return Ok(Some(Event::Head(head)));
                }
                State::Body(0) => {
                    self.state = State::Head;
                    return Ok(Some(Event::End));
                }
                State::Body(left) => {
                    let bytes = self.take_up_to(left);
                    self.state = State::Body(left - bytes.len() as u64);
                    return Ok(body(bytes));
                }
                State::ChunkSize(before) => {
                    let Some(line) = self.take_until(CRLF)? else {
                        return Ok(None);
                    };
                    let size = chunk_size(&line[..line.len() - CRLF.len()])?;

                    // The limit applies to the whole body, or many small chunks would bypass it.
                    let total = before.saturating_add(size);
                    if total > self.max_body {
                        return Err(BadRequest { status: 413 });
                    }
                    self.state = match size {
                        0 => State::Trailers,
                        _ => State::Chunk(size, total),
                    };
                }
                State::Chunk(0, total) => self.state = State::ChunkEnd(total),
                State::Chunk(left, total) => {
                    let bytes = self.take_up_to(left);
                    self.state = State::Chunk(left - bytes.len() as u64, total);
                    return Ok(body(bytes));
                }
                State::ChunkEnd(total) => {
                    if self.buffer.len() < CRLF.len() {
                        return Ok(None);
                    }
                    // Anything else means that the chunk's size was wrong.
                    if self.take_up_to(2) != CRLF {
                        return Err(BAD);
                    }
                    self.state = State::ChunkSize(total);
                }
                State::Trailers => {
                    // Without trailer fields, only the empty line follows the last chunk.
                    let is_empty = self.buffer.starts_with(CRLF);
                    let end = if is_empty { CRLF } else { b"\r\n\r\n" };
                    let Some(block) = self.take_until(end)? else {
                        return Ok(None);
                    };
                    self.state = State::Body(0);
                    if !is_empty {
                        return Ok(Some(Event::Trailers(parse_fields(&block)?)));
                    }
                }
            }
        }
    }
}

const CRLF: &[u8] = b"\r\n";

/// Returns a `Body` event for the bytes, or `None` if there are none.
fn body(bytes: Vec<u8>) -> Option<Event> {
    (!bytes.is_empty()).then_some(Event::Body(bytes))
}

/// Parses CRLF-terminated fields followed by an empty line.
fn parse_fields(mut block: &[u8]) -> Result<Vec<Header>, BadRequest> {
    let mut fields = Vec::new();
    while let Some(at) = find(block, CRLF)
        && at > 0
    {
        fields.push(parse_field(&block[..at])?);
        block = &block[at + CRLF.len()..];
    }
    Ok(fields)
}

/// Parses a head, whose last four bytes are CRLF CRLF.
fn parse_head(block: &[u8]) -> Result<Head, BadRequest> {
    let end = find(block, CRLF).ok_or(BAD)?;
    let mut parts = block[..end].splitn(3, |&b| b == b' ');
    // A missing part is empty, which the checks below reject.
    let [method, target, version] = std::array::from_fn(|_| parts.next().unwrap_or_default());
    if !is_token(method) || target.is_empty() || !target.iter().all(u8::is_ascii_graphic) {
        return Err(BAD);
    }

    let minor = match version {
        b"HTTP/1.0" => 0,
        [b'H', b'T', b'T', b'P', b'/', b'1', b'.', b'1'..=b'9'] => 1,
        [b'H', b'T', b'T', b'P', b'/', major, b'.', minor]
            if major.is_ascii_digit() && minor.is_ascii_digit() =>
        {
            return Err(BadRequest { status: 505 });
        }
        _ => return Err(BAD),
    };

    let head = Head {
        method: text(method),
        target: text(target),
        minor,
        headers: parse_fields(&block[end + CRLF.len()..])?,
    };

    // With two hosts, a proxy and its backend might each pick a different one.
    let hosts = head.values("host").count();
    if hosts > 1 || (hosts == 0 && minor == 1) {
        return Err(BAD);
    }
    Ok(head)
}

/// Parses a `name: value` line, without its CRLF.
fn parse_field(line: &[u8]) -> Result<Header, BadRequest> {
    let colon = find(line, b":").ok_or(BAD)?;
    let (name, value) = (&line[..colon], &line[colon + 1..]);

    // The name isn't trimmed, because parsers disagree on what whitespace around it means. A bare
    // CR or LF in the value could end the line for another parser.
    if !is_token(name) || value.iter().any(|&b| b.is_ascii_control() && b != b'\t') {
        return Err(BAD);
    }

    let value = text(value);
    Ok((text(name), value.trim_matches([' ', '\t']).to_string()))
}

/// Determines how the body that follows a head is framed.
fn framing(head: &Head, max_body: u64) -> Result<State, BadRequest> {
    let codings: Vec<String> = head
        .values("transfer-encoding")
        .flat_map(|value| value.split(','))
        .map(|coding| coding.trim_ascii().to_ascii_lowercase())
        .collect();
    let lengths: Vec<&str> = head.values("content-length").collect();

    // Accept only unambiguous framing. If a proxy and its backend disagree on where the body ends,
    // an attacker can smuggle a request inside it.
    match (codings.as_slice(), lengths.as_slice()) {
        ([], []) => Ok(State::Body(0)),
        ([], [length]) => {
            // `parse` alone would accept a leading `+`.
            if length.is_empty() || !length.bytes().all(|b| b.is_ascii_digit()) {
                return Err(BAD);
            }
            // A string of digits can only fail to parse by overflowing.
            let length = length.parse().unwrap_or(u64::MAX);
            if length > max_body {
                return Err(BadRequest { status: 413 });
            }
            Ok(State::Body(length))
        }
        ([others @ .., last], []) if last == "chunked" && head.minor == 1 => {
            if others.contains(last) {
                return Err(BAD);
            }
            if !others.is_empty() {
                // Not Implemented: the framing is valid, but we can't decode the other codings.
                return Err(BadRequest { status: 501 });
            }
            Ok(State::ChunkSize(0))
        }
        // For example, both headers, two lengths, or a final coding other than chunked.
        _ => Err(BAD),
    }
}

/// Parses a chunk-size line, without its CRLF.
fn chunk_size(line: &[u8]) -> Result<u64, BadRequest> {
    let is_clean = !line.iter().any(|&b| b.is_ascii_control() && b != b'\t');
    let size = match find(line, b";") {
        Some(at) => line[..at].trim_ascii_end(),
        None => line,
    };
    if !is_clean || size.is_empty() || !size.iter().all(u8::is_ascii_hexdigit) {
        return Err(BAD);
    }

    // Valid digits can only fail to parse by overflowing, and such a size exceeds the limit.
    Ok(u64::from_str_radix(&text(size), 16).unwrap_or(u64::MAX))
}

/// Given: returns whether the bytes are a token (RFC 9110, 5.6.2).
fn is_token(bytes: &[u8]) -> bool {
    let good = |b: &u8| b.is_ascii_alphanumeric() || b"!#$%&'*+-.^_`|~".contains(b);
    !bytes.is_empty() && bytes.iter().all(good)
}

/// Given: converts bytes to a string, substituting replacement characters for invalid UTF-8.
fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Given: returns the index at which `part` starts in `bytes`.
fn find(bytes: &[u8], part: &[u8]) -> Option<usize> {
    bytes.windows(part.len()).position(|window| window == part)
}

#[cfg(test)]
mod tests;
