pub const CONTINUATION: u8 = 0;
pub const TEXT: u8 = 1;
pub const BINARY: u8 = 2;
pub const CLOSE: u8 = 8;
pub const PING: u8 = 9;
pub const PONG: u8 = 10;

/// A frame with an unmasked payload.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    pub fin: bool,
    pub opcode: u8,
    pub payload: Vec<u8>,
}

/// A message or control frame received from a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Incoming {
    Text(String),
    Binary(Vec<u8>),
    Ping(Vec<u8>),
    Pong(Vec<u8>),
    /// The close code and reason, if present.
    Close(Option<(u16, String)>),
}

/// The close code to send in response to a client error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CloseCode(pub u16);

pub const PROTOCOL_ERROR: CloseCode = CloseCode(1002);
pub const NOT_UTF8: CloseCode = CloseCode(1007);
pub const TOO_BIG: CloseCode = CloseCode(1009);

// The fields of a frame's first two bytes (RFC 6455, section 5.2).
const FIN_BIT: u8 = 0x80;
const RESERVED_BITS: u8 = 0x70;
const OPCODE_BITS: u8 = 0x0f;
const MASK_BIT: u8 = 0x80;
const LEN_BITS: u8 = 0x7f;

// These values of the length field mean that a 16-bit or 64-bit length follows.
const LEN_16: u8 = 126;
const LEN_64: u8 = 127;

// The shortest payloads that need a 16-bit and a 64-bit length.
const MIN_LEN_16: usize = 126;
const MIN_LEN_64: usize = 1 << 16;

const MAX_CONTROL_PAYLOAD: u8 = 125;

/// Serializes a frame, masking the payload if `mask` is provided.
pub fn encode(frame: &Frame, mask: Option<[u8; 4]>) -> Vec<u8> {
    let mask_bit = if mask.is_some() { MASK_BIT } else { 0 };
    let fin_bit = if frame.fin { FIN_BIT } else { 0 };
    let mut bytes = vec![fin_bit | frame.opcode];

    match frame.payload.len() {
        len @ ..MIN_LEN_16 => bytes.push(mask_bit | len as u8),
        len @ ..MIN_LEN_64 => {
            bytes.push(mask_bit | LEN_16);
            bytes.extend((len as u16).to_be_bytes());
        }
        len => {
            bytes.push(mask_bit | LEN_64);
            bytes.extend((len as u64).to_be_bytes());
        }
    }

    if let Some(mask) = mask {
        bytes.extend(mask);
        bytes.extend(apply_mask(mask, &frame.payload));
    } else {
        bytes.extend(&frame.payload);
    }
    bytes
}

fn is_control(opcode: u8) -> bool {
    matches!(opcode, CLOSE | PING | PONG)
}

/// Masks or unmasks a payload.
fn apply_mask(mask: [u8; 4], payload: &[u8]) -> impl Iterator<Item = u8> {
    payload
        .iter()
        .zip(mask.into_iter().cycle())
        .map(|(byte, mask)| byte ^ mask)
}

/// Reads a client's messages from bytes that arrive in arbitrary chunks.
pub struct MessageReader {
    max: usize,
    buffer: Vec<u8>,
    /// The opcode and the accumulated payload of the message in progress.
    message: Option<(u8, Vec<u8>)>,
    end: Option<Result<(), CloseCode>>,
}

/// The header of a frame from a client.
struct Header {
    fin: bool,
    opcode: u8,
    /// The offset at which the payload starts.
    size: usize,
    len: u64,
    mask: [u8; 4],
}

/// Parses a header. Returns `None` if more bytes are needed.
fn parse_header(bytes: &[u8]) -> Result<Option<Header>, CloseCode> {
    let &[first, second, ref rest @ ..] = bytes else {
        return Ok(None);
    };
    let fin = first & FIN_BIT != 0;
    let opcode = first & OPCODE_BITS;
    let len_field = second & LEN_BITS;

    let reserved = first & RESERVED_BITS != 0;
    let masked = second & MASK_BIT != 0;
    let known = matches!(opcode, CONTINUATION | TEXT | BINARY | CLOSE | PING | PONG);
    let invalid_control = is_control(opcode) && (!fin || len_field > MAX_CONTROL_PAYLOAD);
    if reserved || !masked || !known || invalid_control {
        return Err(PROTOCOL_ERROR);
    }

    let extended_size = match len_field {
        LEN_16 => 2,
        LEN_64 => 8,
        _ => 0,
    };
    let Some((extended, rest)) = rest.split_at_checked(extended_size) else {
        return Ok(None);
    };
    let extended = extended
        .iter()
        .fold(0, |n, &byte| (n << 8) + u64::from(byte));

    // Only the shortest encoding is valid, and the top bit of a 64-bit length must be 0.
    let (len, min_len) = match len_field {
        LEN_16 => (extended, MIN_LEN_16 as u64),
        LEN_64 => (extended, MIN_LEN_64 as u64),
        _ => (u64::from(len_field), 0),
    };
    if len < min_len || len > i64::MAX as u64 {
        return Err(PROTOCOL_ERROR);
    }

    let Some(&mask) = rest.first_chunk() else {
        return Ok(None);
    };
    Ok(Some(Header {
        fin,
        opcode,
        size: 2 + extended_size + mask.len(),
        len,
        mask,
    }))
}

impl MessageReader {
    /// Creates a reader for messages of at most `max` bytes.
    pub fn new(max: usize) -> Self {
        Self {
            max,
            buffer: Vec::new(),
            message: None,
            end: None,
        }
    }

    /// Appends received bytes to the buffer.
    pub fn feed(&mut self, bytes: &[u8]) {
        self.buffer.extend_from_slice(bytes);
    }

    /// Returns the next message or control frame, or `None` if more bytes are needed.
    #[expect(clippy::should_implement_trait)]
    pub fn next(&mut self) -> Result<Option<Incoming>, CloseCode> {
        if let Some(end) = self.end {
            return end.map(|()| None);
        }
        let result = self.step();
        self.end = match &result {
            Err(code) => Some(Err(*code)),
            Ok(Some(Incoming::Close(_))) => Some(Ok(())),
            Ok(_) => None,
        };
        result
    }

    /// Given: consumes frames until it has a complete message or control frame.
    fn step(&mut self) -> Result<Option<Incoming>, CloseCode> {
        while let Some(frame) = self.take_frame()? {
            if let Some(incoming) = self.accept(frame)? {
                return Ok(Some(incoming));
            }
        }
        Ok(None)
    }

    /// Removes the next frame from the buffer if it has fully arrived.
    fn take_frame(&mut self) -> Result<Option<Frame>, CloseCode> {
        let Some(header) = parse_header(&self.buffer)? else {
            return Ok(None);
        };

        // Check the announced length before the payload arrives, or a client could make us buffer
        // any amount. The limit applies to the whole message, and control frames aren't part of it.
        if !is_control(header.opcode) {
            let buffered = self.message.as_ref().map_or(0, |(_, data)| data.len());
            if header.len > (self.max - buffered) as u64 {
                return Err(TOO_BIG);
            }
        }

        let end = header.size + header.len as usize;
        if self.buffer.len() < end {
            return Ok(None);
        }

        let payload = apply_mask(header.mask, &self.buffer[header.size..end]).collect();
        self.buffer.drain(..end);
        Ok(Some(Frame {
            fin: header.fin,
            opcode: header.opcode,
            payload,
        }))
    }

    /// Processes a frame and returns the message or control frame that it completes, if any.
    fn accept(&mut self, frame: Frame) -> Result<Option<Incoming>, CloseCode> {
        let (opcode, payload) = match (frame.opcode, self.message.take()) {
            (CONTINUATION, Some((opcode, mut buffered))) => {
                buffered.extend(frame.payload);
                (opcode, buffered)
            }
            (TEXT | BINARY, None) => (frame.opcode, frame.payload),
            (CONTINUATION, None) | (TEXT | BINARY, Some(_)) => return Err(PROTOCOL_ERROR),
            (control, message) => {
                // A control frame may arrive between two fragments, so the message continues.
                self.message = message;
                return match control {
                    PING => Ok(Some(Incoming::Ping(frame.payload))),
                    PONG => Ok(Some(Incoming::Pong(frame.payload))),
                    _ => parse_close(frame.payload).map(Some),
                };
            }
        };

        if !frame.fin {
            self.message = Some((opcode, payload));
            return Ok(None);
        }

        // Validate UTF-8 only now, because a character may span two fragments.
        match opcode {
            TEXT => match String::from_utf8(payload) {
                Ok(text) => Ok(Some(Incoming::Text(text))),
                Err(_) => Err(NOT_UTF8),
            },
            _ => Ok(Some(Incoming::Binary(payload))),
        }
    }
}

/// Parses the payload of a close frame.
fn parse_close(payload: Vec<u8>) -> Result<Incoming, CloseCode> {
    let (code, reason) = match payload.as_slice() {
        [] => return Ok(Incoming::Close(None)),
        [_] => return Err(PROTOCOL_ERROR),
        [high, low, reason @ ..] => (u16::from_be_bytes([*high, *low]), reason),
    };

    // The other codes are reserved or out of range. For example, 1006 reports a lost connection and
    // is never sent.
    if !matches!(code, 1000..=1003 | 1007..=1014 | 3000..=4999) {
        return Err(PROTOCOL_ERROR);
    }

    match std::str::from_utf8(reason) {
        Ok(reason) => Ok(Incoming::Close(Some((code, reason.to_string())))),
        Err(_) => Err(NOT_UTF8),
    }
}

#[cfg(test)]
mod tests;
