//! RESP, the Redis protocol: reading commands and writing replies.

use std::io::{self, BufRead, ErrorKind, Read, Write};
use std::sync::Arc;

const MAX_LINE: usize = 64 << 10;
const MAX_BULK: usize = 512 << 20;

/// A byte sequence that can be cloned without copying it.
pub type Bytes = Arc<[u8]>;

/// Waits for a whole command, which may be empty.
///
/// The error is `UnexpectedEof` if the input ends, and `InvalidData` if it isn't RESP.
pub fn read_command(input: &mut impl BufRead) -> io::Result<Vec<Bytes>> {
    let line = read_line(input)?;
    let Some(count) = line.strip_prefix(b"*") else {
        let words = line.split(|&byte| byte == b' ');
        return Ok(words
            .filter(|word| !word.is_empty())
            .map(Bytes::from)
            .collect());
    };
    let count = parse_int(count).ok_or_else(|| invalid("invalid array length"))?;
    // The count comes from the client, so don't use it to allocate.
    let mut args = Vec::new();
    for _ in 0..count {
        args.push(read_bulk(input)?);
    }
    Ok(args)
}

fn read_line(input: &mut impl BufRead) -> io::Result<Vec<u8>> {
    let mut line = Vec::new();
    let length = input.take(MAX_LINE as u64).read_until(b'\n', &mut line)?;
    match line.pop() {
        Some(b'\n') => {
            line.pop_if(|byte| *byte == b'\r');
            Ok(line)
        }
        _ if length == MAX_LINE => Err(invalid("line too long")),
        _ => Err(ErrorKind::UnexpectedEof.into()),
    }
}

fn read_bulk(input: &mut impl BufRead) -> io::Result<Bytes> {
    let line = read_line(input)?;
    let length = line
        .strip_prefix(b"$")
        .ok_or_else(|| invalid("expected '$'"))?;
    let length = parse_int(length)
        .and_then(|length| usize::try_from(length).ok())
        .filter(|&length| length <= MAX_BULK)
        .ok_or_else(|| invalid("invalid bulk length"))?;
    let mut data = vec![0; length + 2];
    input.read_exact(&mut data)?;
    data.strip_suffix(b"\r\n")
        .map(Bytes::from)
        .ok_or_else(|| invalid("expected CRLF after a bulk string"))
}

pub fn invalid(message: &str) -> io::Error {
    io::Error::new(ErrorKind::InvalidData, message)
}

/// Parses a signed 64-bit integer in its shortest form.
pub fn parse_int(text: &[u8]) -> Option<i64> {
    match text {
        b"0" | [b'1'..=b'9', ..] | [b'-', b'1'..=b'9', ..] => {
            str::from_utf8(text).ok()?.parse().ok()
        }
        _ => None,
    }
}

pub enum Reply {
    Simple(&'static str),
    /// The message starts with the error code.
    Error(String),
    Integer(i64),
    Bulk(Bytes),
    Null,
    Array(Vec<Reply>),
    Map(Vec<(&'static str, Reply)>),
}

impl Reply {
    pub fn text(text: &str) -> Self {
        Self::Bulk(text.as_bytes().into())
    }

    pub fn write(&self, output: &mut impl Write, version: i64) -> io::Result<()> {
        match self {
            Self::Simple(text) => write!(output, "+{text}\r\n"),
            Self::Error(message) => write!(output, "-{message}\r\n"),
            Self::Integer(number) => write!(output, ":{number}\r\n"),
            Self::Bulk(data) => {
                write!(output, "${}\r\n", data.len())?;
                output.write_all(data)?;
                output.write_all(b"\r\n")
            }
            Self::Null if version == 3 => output.write_all(b"_\r\n"),
            Self::Null => output.write_all(b"$-1\r\n"),
            Self::Array(items) => {
                write!(output, "*{}\r\n", items.len())?;
                items
                    .iter()
                    .try_for_each(|item| item.write(output, version))
            }
            Self::Map(fields) => {
                if version == 3 {
                    write!(output, "%{}\r\n", fields.len())?;
                } else {
                    write!(output, "*{}\r\n", 2 * fields.len())?;
                }
                fields.iter().try_for_each(|(name, value)| {
                    Self::text(name).write(output, version)?;
                    value.write(output, version)
                })
            }
        }
    }
}
