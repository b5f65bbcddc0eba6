//! The kit's only decoder. It has the rules of `base::encoding`, whose library isn't available here,
//! because this crate must build without a registry.
//!
//! A file is UTF-8, unless a byte order mark (BOM) says that it is UTF-16. The mark is removed.

/// Decodes the file `name`, which the learner wrote.
///
/// # Errors
/// Returns a message for the learner if the bytes are invalid or include a NUL character, as UTF-16
/// without a BOM does.
pub fn decode(name: &str, bytes: &[u8]) -> Result<String, String> {
    let (text, is_valid) = decode_checked(bytes);
    if !is_valid || text.contains('\0') {
        return Err(format!("{name} is not valid UTF-8; save it as UTF-8"));
    }

    // With classic Mac OS line endings, the whole file would count as one line.
    if !text.contains('\n') {
        return Ok(text.replace('\r', "\n"));
    }
    Ok(text)
}

/// Like [`decode`], but replaces invalid characters, for files that must never be rejected.
pub fn decode_lossy(bytes: &[u8]) -> String {
    decode_checked(bytes).0
}

/// Returns the text with any invalid characters replaced, and whether all were valid.
fn decode_checked(bytes: &[u8]) -> (String, bool) {
    match bytes {
        [0xff, 0xfe, rest @ ..] => utf16(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => utf16(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] | rest => {
            let is_valid = str::from_utf8(rest).is_ok();
            (String::from_utf8_lossy(rest).into(), is_valid)
        }
    }
}

fn utf16(bytes: &[u8], to_unit: fn([u8; 2]) -> u16) -> (String, bool) {
    let (pairs, odd_byte) = bytes.as_chunks();
    let units: Vec<u16> = pairs.iter().copied().map(to_unit).collect();
    let is_valid = odd_byte.is_empty() && String::from_utf16(&units).is_ok();
    (String::from_utf16_lossy(&units), is_valid)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_names_the_encoding() {
        for bytes in [&b"\xef\xbb\xbfab"[..], b"\xff\xfea\0b\0", b"\xfe\xff\0a\0b"] {
            assert_eq!(decode("a.sql", bytes).as_deref(), Ok("ab"));
            assert_eq!(decode_lossy(bytes), "ab");
        }
    }

    #[test]
    fn carriage_returns_alone_end_lines() {
        assert_eq!(decode("a", b"a\rb").as_deref(), Ok("a\nb"));
        assert_eq!(decode("a", b"a\rb\r\n").as_deref(), Ok("a\rb\r\n"));
    }

    #[test]
    fn other_encodings_are_never_guessed() {
        let lone_surrogate = b"\xff\xfe\0\xd8";
        for bytes in [&b"caf\xe9"[..], b"a\0b\0", b"\xff\xfea\0b", lone_surrogate] {
            assert!(decode("a.sql", bytes).unwrap_err().starts_with("a.sql "));
        }
        assert_eq!(decode_lossy(b"caf\xe9"), "caf\u{fffd}");
    }
}
