//! The framing of PostgreSQL's frontend/backend protocol.

use std::io::{self, Read};

/// A type byte, a length that includes itself, and a body.
#[derive(Debug)]
pub struct Message(Vec<u8>);

impl Message {
    /// Reads any message but a client's first, which has no type byte.
    pub fn read(reader: &mut impl Read) -> io::Result<Self> {
        let mut kind = [0];
        reader.read_exact(&mut kind)?;
        read_frame(reader, kind.into()).map(Self)
    }

    /// Returns the type byte.
    pub fn kind(&self) -> u8 {
        self.0[0]
    }

    /// Returns the bytes after the length.
    pub fn body(&self) -> &[u8] {
        &self.0[5..]
    }

    /// Returns the whole message.
    pub fn bytes(&self) -> &[u8] {
        &self.0
    }

    /// Returns the body's null-terminated strings.
    pub fn strings(&self) -> impl Iterator<Item = String> {
        let strings = self.body().split(|byte| *byte == 0);
        strings.map(|string| String::from_utf8_lossy(string).into())
    }
}

/// Appends a length and the body that it announces to `frame`.
pub fn read_frame(reader: &mut impl Read, mut frame: Vec<u8>) -> io::Result<Vec<u8>> {
    let mut length = [0; 4];
    reader.read_exact(&mut length)?;
    frame.extend(length);
    let body = u64::from(u32::from_be_bytes(length).saturating_sub(4));
    if reader.take(body).read_to_end(&mut frame)? as u64 != body {
        return Err(io::ErrorKind::UnexpectedEof.into());
    }
    Ok(frame)
}

/// Decodes the body of a `DataRow` message, with `null` in place of each NULL.
pub fn row(body: &[u8], null: &str) -> Option<Vec<String>> {
    let (count, mut rest) = body.split_first_chunk()?;
    let mut columns = Vec::new();
    for _ in 0..u16::from_be_bytes(*count) {
        let (length, after) = rest.split_first_chunk()?;
        // The length of NULL is -1.
        let (value, after) = match usize::try_from(i32::from_be_bytes(*length)) {
            Ok(length) => after.split_at_checked(length)?,
            Err(_) => (null.as_bytes(), after),
        };
        columns.push(String::from_utf8_lossy(value).into());
        rest = after;
    }
    Some(columns)
}
