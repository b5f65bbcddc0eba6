//! Decodes text as editors and shells save it: with a byte order mark (BOM), or in UTF-16.

/// The byte order mark.
pub const BOM: &str = "\u{feff}";

/// Returns `text` without its byte order mark.
pub fn without_bom(text: &str) -> &str {
    text.trim_start_matches(BOM)
}

/// Returns whether a file starts with the byte order mark of UTF-8 or UTF-16.
pub fn has_bom(bytes: &[u8]) -> bool {
    matches!(
        bytes,
        [0xef, 0xbb, 0xbf, ..] | [0xff, 0xfe, ..] | [0xfe, 0xff, ..]
    )
}

pub fn is_utf16(bytes: &[u8]) -> bool {
    utf16_units(bytes).is_some()
}

/// Decodes a file without its byte order mark. Returns `None` unless it is valid UTF-8 or UTF-16.
pub fn decode(bytes: &[u8]) -> Option<String> {
    let text = match utf16_units(bytes) {
        Some(_) if !bytes.len().is_multiple_of(2) => return None,
        Some(units) => String::from_utf16(&units).ok()?,
        None => String::from_utf8(bytes.into()).ok()?,
    };
    Some(without_bom(&text).into())
}

/// Like [`decode`], but replaces invalid characters. The file may be binary, so it only counts as
/// UTF-16 if it has a byte order mark, as when Windows PowerShell wrote it.
pub fn decode_lossy(bytes: &[u8]) -> String {
    let text = match utf16_units(bytes) {
        Some(units) if has_bom(bytes) => String::from_utf16_lossy(&units),
        _ => String::from_utf8_lossy(bytes).into_owned(),
    };
    without_bom(&text).into()
}

/// Recognizes UTF-16 by its byte order mark, or by two ASCII characters that take two bytes each.
fn utf16_units(bytes: &[u8]) -> Option<Vec<u16>> {
    let to_unit = match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, 1..=0x7f, 0, ..] => u16::from_le_bytes,
        [0xfe, 0xff, ..] | [0, 1..=0x7f, 0, 1..=0x7f, ..] => u16::from_be_bytes,
        _ => return None,
    };
    let (pairs, _) = bytes.as_chunks();
    Some(pairs.iter().copied().map(to_unit).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_byte_order_mark_names_the_encoding() {
        for bytes in [&b"\xef\xbb\xbfab"[..], b"\xff\xfea\0b\0", b"\xfe\xff\0a\0b"] {
            assert_eq!(decode(bytes).as_deref(), Some("ab"));
            assert_eq!(decode_lossy(bytes), "ab");
        }
    }

    #[test]
    fn only_strict_decoding_guesses_the_encoding_and_rejects_damage() {
        assert_eq!(decode(b"a\0b\0").as_deref(), Some("ab"));
        assert_eq!(decode_lossy(b"a\0b\0"), "a\0b\0");

        assert_eq!(decode(b"\xff\xfea\0b"), None);
        assert_eq!(decode_lossy(b"\xff\xfea\0b"), "a");
    }
}
