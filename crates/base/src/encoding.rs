//! Turns a file's bytes into text. Call this where the file is read, so that no later code has to
//! know about encodings.
//!
//! A file is UTF-8, unless a byte order mark (BOM) says that it is UTF-16. The mark is removed.

use std::borrow::Cow;

use encoding_rs::UTF_8;

/// A file is in an encoding that we don't read. The caller adds the file's name.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("it is not valid UTF-8; save it as UTF-8")]
pub struct NotText;

/// Decodes a file that a user wrote.
///
/// # Errors
/// Fails if the bytes are invalid or include a NUL character, as UTF-16 without a BOM does.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotText> {
    let (text, _, has_errors) = UTF_8.decode(bytes);
    if has_errors || text.contains('\0') {
        return Err(NotText);
    }

    // With classic Mac OS line endings, the whole file would count as one line.
    if !text.contains('\n') {
        return Ok(text.replace('\r', "\n").into());
    }
    Ok(text)
}

/// Like [`decode`], but replaces invalid characters, for files that must never be rejected.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    UTF_8.decode(bytes).0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_names_the_encoding() {
        for bytes in [&b"\xef\xbb\xbfab"[..], b"\xff\xfea\0b\0", b"\xfe\xff\0a\0b"] {
            assert_eq!(decode(bytes).as_deref(), Ok("ab"));
            assert_eq!(decode_lossy(bytes), "ab");
        }
    }

    #[test]
    fn carriage_returns_alone_end_lines() {
        assert_eq!(decode(b"a\rb").as_deref(), Ok("a\nb"));
        assert_eq!(decode(b"a\rb\r\n").as_deref(), Ok("a\rb\r\n"));
    }

    #[test]
    fn other_encodings_are_never_guessed() {
        for (bytes, lossy) in [
            (&b"caf\xe9"[..], "caf\u{fffd}"),
            (b"a\0b\0", "a\0b\0"),
            (b"\xff\xfea\0b", "a\u{fffd}"),
            (b"\xff\xfe\0\0a\0\0\0", "\0a\0"),
        ] {
            assert_eq!(decode(bytes), Err(NotText));
            assert_eq!(decode_lossy(bytes), lossy);
        }
    }
}
