//! Replies: a strict parser, and the comparison with what a test expects.

use std::fmt;

use crate::command::{SHOWN_BYTES, SHOWN_ELEMENTS, abbreviate};

/// How deeply arrays may nest. No reply of these stages comes close.
const MAX_DEPTH: usize = 16;

/// The most elements in an array, so that an endless one can't exhaust memory.
const MAX_ELEMENTS: usize = 1 << 20;

/// A reply. Integers, strings and arrays convert to one, and a string becomes a bulk string.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Reply {
    /// A simple string, such as `+OK`.
    Simple(String),
    /// An error, without the leading `-`.
    Error(String),
    /// An integer.
    Integer(i64),
    /// A bulk string.
    Bulk(Vec<u8>),
    /// Null in version 2 of the protocol, `$-1`.
    Null,
    /// Null in version 3 of the protocol, `_`.
    Null3,
    /// An array.
    Array(Vec<Reply>),
    /// A map, with each name followed by its value.
    Map(Vec<Reply>),
}

/// Returns `+OK`.
pub fn ok() -> Reply {
    Reply::Simple("OK".into())
}

/// Returns `+PONG`.
pub fn pong() -> Reply {
    Reply::Simple("PONG".into())
}

/// Returns an error to expect. A single word matches any error with that code, and more words must
/// match exactly.
pub fn error(code: &str) -> Reply {
    Reply::Error(code.into())
}

/// Why bytes aren't a reply.
#[derive(Debug, PartialEq)]
pub(crate) enum ParseError {
    Incomplete,
    Malformed(&'static str),
}

impl Reply {
    /// Returns whether this reply is the expected one, apart from the wording of an error.
    pub(crate) fn matches(&self, expected: &Reply) -> bool {
        match (self, expected) {
            (Self::Error(text), Self::Error(code)) if !code.contains(' ') => {
                text.split(' ').next() == Some(code)
            }
            _ => self == expected,
        }
    }

    /// Says where a long reply first differs from the expected one, because a report only shows its start.
    pub(crate) fn hidden_difference(&self, expected: &Reply) -> Option<String> {
        match (self, expected) {
            (Self::Array(got), Self::Array(expected)) => {
                let index = got.iter().zip(expected).position(|(a, b)| a != b)?;
                let (number, got, expected) = (index + 1, &got[index], &expected[index]);
                (index >= SHOWN_ELEMENTS)
                    .then(|| format!("Element {number} is {got} instead of {expected}."))
            }
            (Self::Bulk(got), Self::Bulk(expected)) if expected.len() > SHOWN_BYTES => {
                let index = got.iter().zip(expected).position(|(a, b)| a != b)?;
                Some(format!("The first difference is at offset {index}."))
            }
            _ => None,
        }
    }

    /// Parses the reply at the start of `bytes`, and returns it with its length.
    pub(crate) fn parse(bytes: &[u8]) -> Result<(Self, usize), ParseError> {
        let mut rest = bytes;
        let reply = take_reply(&mut rest, 0)?;
        Ok((reply, bytes.len() - rest.len()))
    }
}

fn take_reply(rest: &mut &[u8], depth: usize) -> Result<Reply, ParseError> {
    let (&kind, after) = rest.split_first().ok_or(ParseError::Incomplete)?;
    if !b"+-:$_*%".contains(&kind) {
        return Err(ParseError::Malformed(
            "it doesn't start with a type, such as + or $",
        ));
    }
    *rest = after;
    let line = take_line(rest)?;
    let invalid = || ParseError::Malformed("it has an invalid number");
    let number = || integer(line).ok_or_else(invalid);
    let length = || usize::try_from(number()?).map_err(|_| invalid());
    let mut elements = |count: usize| {
        if depth == MAX_DEPTH {
            return Err(ParseError::Malformed("its arrays are nested too deeply"));
        }
        if count > MAX_ELEMENTS {
            return Err(ParseError::Malformed("it has more than a million elements"));
        }
        (0..count).map(|_| take_reply(rest, depth + 1)).collect()
    };
    Ok(match kind {
        b'+' => Reply::Simple(String::from_utf8_lossy(line).into()),
        b'-' => Reply::Error(String::from_utf8_lossy(line).into()),
        b':' => Reply::Integer(number()?),
        b'_' if line.is_empty() => Reply::Null3,
        b'_' => return Err(ParseError::Malformed("there is text after the _ of a null")),
        b'*' => Reply::Array(elements(length()?)?),
        b'%' => Reply::Map(elements(length()?.saturating_mul(2))?),
        _ if line == b"-1" => Reply::Null,
        _ => Reply::Bulk(take_bulk(rest, length()?)?.to_vec()),
    })
}

fn take_line<'a>(rest: &mut &'a [u8]) -> Result<&'a [u8], ParseError> {
    let end = rest.iter().position(|byte| b"\r\n".contains(byte));
    take_terminated(
        rest,
        end.ok_or(ParseError::Incomplete)?,
        "a line doesn't end in \\r\\n",
    )
}

fn take_bulk<'a>(rest: &mut &'a [u8], length: usize) -> Result<&'a [u8], ParseError> {
    take_terminated(
        rest,
        length,
        "a bulk string's length isn't the number of bytes before its \\r\\n",
    )
}

/// Takes `length` bytes and the CRLF after them.
fn take_terminated<'a>(
    rest: &mut &'a [u8],
    length: usize,
    problem: &'static str,
) -> Result<&'a [u8], ParseError> {
    match rest.split_at_checked(length) {
        Some((taken, [b'\r', b'\n', after @ ..])) => {
            *rest = after;
            Ok(taken)
        }
        None | Some((_, [] | [b'\r'])) => Err(ParseError::Incomplete),
        Some(_) => Err(ParseError::Malformed(problem)),
    }
}

/// Parses an integer as Redis does, which only accepts the shortest form.
pub(crate) fn integer(bytes: &[u8]) -> Option<i64> {
    let number: i64 = str::from_utf8(bytes).ok()?.parse().ok()?;
    (number.to_string().as_bytes() == bytes).then_some(number)
}

impl From<i64> for Reply {
    fn from(number: i64) -> Self {
        Self::Integer(number)
    }
}

impl From<&str> for Reply {
    fn from(text: &str) -> Self {
        Self::Bulk(text.into())
    }
}

impl From<String> for Reply {
    fn from(text: String) -> Self {
        Self::Bulk(text.into())
    }
}

impl From<&[u8]> for Reply {
    fn from(bytes: &[u8]) -> Self {
        Self::Bulk(bytes.into())
    }
}

impl<T: Into<Reply>> From<Option<T>> for Reply {
    fn from(value: Option<T>) -> Self {
        value.map_or(Self::Null, T::into)
    }
}

impl<T: Into<Reply>, const N: usize> From<[T; N]> for Reply {
    fn from(elements: [T; N]) -> Self {
        Self::from_iter(elements)
    }
}

impl<T: Into<Reply>> FromIterator<T> for Reply {
    fn from_iter<I: IntoIterator<Item = T>>(elements: I) -> Self {
        Self::Array(elements.into_iter().map(T::into).collect())
    }
}

/// Shows the reply on one line, much as redis-cli does.
impl fmt::Display for Reply {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |elements: &[Reply]| {
            let mut shown: Vec<_> = elements
                .iter()
                .take(SHOWN_ELEMENTS)
                .map(Self::to_string)
                .collect();
            if elements.len() > SHOWN_ELEMENTS {
                shown.push(format!("... ({} elements)", elements.len()));
            }
            shown.join(", ")
        };
        let short = |text: &str| -> String {
            let printable = |it: char| if it.is_control() { '?' } else { it };
            text.chars().take(80).map(printable).collect()
        };
        match self {
            Self::Simple(text) => write!(f, "+{}", short(text)),
            Self::Error(text) => write!(f, "(error) {}", short(text)),
            Self::Integer(number) => write!(f, "(integer) {number}"),
            Self::Bulk(bytes) => write!(f, "{}", abbreviate(bytes)),
            Self::Null => write!(f, "(nil)"),
            Self::Null3 => write!(f, "(nil of version 3)"),
            Self::Array(elements) => write!(f, "[{}]", list(elements)),
            Self::Map(elements) => write!(f, "(map) [{}]", list(elements)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_proper_prefix_of_a_reply_is_incomplete() {
        let bytes = b"*4\r\n$4\r\na\r\nb\r\n$-1\r\n:-7\r\n%1\r\n+OK\r\n_\r\n";
        for length in 0..bytes.len() {
            assert_eq!(Reply::parse(&bytes[..length]), Err(ParseError::Incomplete));
        }
        let map = Reply::Map(vec![ok(), Reply::Null3]);
        let expected = ["a\r\nb".into(), Reply::Null, Reply::Integer(-7), map].into();
        assert_eq!(Reply::parse(bytes), Ok((expected, bytes.len())));
    }

    #[test]
    fn sloppy_replies_are_malformed() {
        for bytes in [
            "PONG",
            "+OK\n",
            "-ERR a\rb\r\n",
            ":1.0\r\n",
            ":+1\r\n",
            "$1\r\né\r\n",
            "*-1\r\n",
            "_1\r\n",
        ] {
            let result = Reply::parse(bytes.as_bytes());
            assert!(matches!(result, Err(ParseError::Malformed(_))), "{bytes:?}");
        }
    }

    #[test]
    fn errors_match_by_code_unless_more_is_expected() {
        assert!(error("ERR syntax error").matches(&error("ERR")));
        assert!(!error("ERROR syntax").matches(&error("ERR")));
        assert!(!error("MOVED 1 a:12").matches(&error("MOVED 1 a:1")));
    }
}
