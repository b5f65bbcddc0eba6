//! Formats bytes for failure messages.

use std::fmt::Write;
use std::io::BufRead;

/// Longer output is truncated in the middle.
const MOST_TEXT: usize = 600;
const MOST_BYTES: usize = 96;

/// Formats text as a quoted, escaped string and binary data as rows of hex. Long input is truncated
/// in the middle, with a marker.
///
/// ```
/// assert_eq!(loopback::show(b"PING 1\r\n"), r#""PING 1\r\n""#);
/// assert_eq!(loopback::show(&[0x81, 0x02, b'h', b'i']), "[81 02 68 69] \"..hi\"");
/// ```
pub fn show(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if text.chars().all(readable) => quoted(text),
        _ => hex(bytes),
    }
}

fn readable(c: char) -> bool {
    matches!(c, '\r' | '\n' | '\t') || !c.is_control()
}

fn quoted(text: &str) -> String {
    if text.len() <= MOST_TEXT {
        return format!("{text:?}");
    }
    let head = text.floor_char_boundary(MOST_TEXT / 2);
    let tail = text.ceil_char_boundary(text.len() - MOST_TEXT / 4);
    let (left_out, head, tail) = (tail - head, &text[..head], &text[tail..]);
    format!("{head:?} … {left_out} bytes … {tail:?}")
}

fn hex(bytes: &[u8]) -> String {
    if bytes.len() <= 16 {
        return row(bytes);
    }
    let whole = bytes.len() <= MOST_BYTES;
    let (head, tail) = if whole {
        (bytes, &bytes[..0])
    } else {
        // Keep complete 16-byte rows at both ends.
        (&bytes[..64], &bytes[(bytes.len() - 16) / 16 * 16..])
    };
    let mut out = format!("{} bytes", bytes.len());
    let mut rows = |from: usize, part: &[u8]| {
        for (i, chunk) in part.chunks(16).enumerate() {
            write!(out, "\n    {:5}: {}", from + 16 * i, row(chunk))
                .expect("writing to a String cannot fail");
        }
    };
    rows(0, head);
    if !whole {
        rows(bytes.len() - tail.len(), tail);
    }
    out
}

fn row(bytes: &[u8]) -> String {
    let numbers: Vec<String> = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
    let text: String = bytes
        .iter()
        .map(|&byte| match byte {
            b' '..=b'~' => char::from(byte),
            _ => '.',
        })
        .collect();
    format!("[{}] {text:?}", numbers.join(" "))
}

/// Asserts that two byte sequences are equal. The failure message shows both and the first
/// difference.
///
/// # Panics
/// Panics if they differ.
#[track_caller]
pub fn assert_bytes(came: &[u8], expected: &[u8], what: &str) {
    if came != expected {
        panic!("{what}\n{}", difference(came, expected));
    }
}

/// Describes how two byte sequences differ.
pub(crate) fn difference(came: &[u8], expected: &[u8]) -> String {
    let same = came
        .iter()
        .zip(expected)
        .take_while(|(came, expected)| came == expected)
        .count();
    let how = match (same == came.len(), same == expected.len()) {
        (true, _) => format!(
            "the actual data ends after {same} of {} bytes",
            expected.len()
        ),
        (_, true) => format!("the actual data has {} extra bytes", came.len() - same),
        _ => format!("the first difference is at offset {same}"),
    };
    format!(
        "  expected: {}\n  actual:   {}\n  {how}",
        show(expected),
        show(came)
    )
}

/// Returns the offset of `mark`. It searches for the last byte with the standard library's search,
/// which is fast even in an unoptimized build.
pub(crate) fn find(bytes: &[u8], mark: &[u8]) -> Option<usize> {
    let (&last, _) = mark.split_last()?;
    let mut end = 0;
    loop {
        let mut rest = &bytes[end..];
        let skipped = rest.skip_until(last).ok().filter(|&n| n > 0)?;
        end += skipped;
        if bytes[..end].ends_with(mark) {
            return Some(end - mark.len());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::panic::catch_unwind;

    #[test]
    fn text_is_quoted_and_binary_is_hex() {
        assert_eq!(show(b""), "\"\"");
        assert_eq!(show("é\t\r\n".as_bytes()), "\"é\\t\\r\\n\"");
        assert_eq!(show(&[0xff, b'a']), "[ff 61] \".a\"");
    }

    #[test]
    fn long_input_is_truncated_in_the_middle() {
        let text = format!("start{}end", "é".repeat(2000));
        let shown = show(text.as_bytes());
        assert!(shown.starts_with("\"start") && shown.ends_with("end\""));
        assert!(shown.contains("bytes …") && shown.len() < 1000, "{shown}");
        let shown = show(&[0; 1000]);
        assert!(
            shown.starts_with("1000 bytes\n        0: [00 00"),
            "{shown}"
        );
        assert!(shown.contains("\n      992: [00"), "{shown}");
        assert!(shown.len() < 800, "{shown}");
    }

    #[test]
    fn a_difference_reports_its_offset() {
        let says = |came: &[u8], expected: &[u8], part: &str| {
            let message = difference(came, expected);
            assert!(message.contains(part), "{message}");
        };
        says(b"abc", b"abd", "difference is at offset 2");
        says(b"ab", b"abd", "ends after 2 of 3 bytes");
        says(b"abcd", b"ab", "2 extra bytes");
    }

    #[test]
    fn catches_different_bytes() {
        assert_bytes(b"a", b"a", "the same");
        assert!(catch_unwind(|| assert_bytes(b"a", b"b", "others")).is_err());
    }

    #[test]
    fn find_matches_only_a_complete_delimiter() {
        assert_eq!(find(b"a\nb", b"\n"), Some(1));
        assert_eq!(find(b"ab\n\r\n\r\n", b"\r\n\r\n"), Some(3));
        assert_eq!(find(b"\n\r\n", b"\r\n\r\n"), None);
        assert_eq!(find(b"", b"x"), None);
    }
}
