//! Writes bytes as text, for people and for the shell.

/// The most characters that [`show`] puts between the quotes.
const WIDTH: usize = 100;

/// The same for bytes that a test has rejected, in which any part may be the wrong one.
const EVIDENCE_WIDTH: usize = 600;

/// Formats bytes as a quoted, escaped string on one line. Long input loses its middle.
///
/// ```
/// assert_eq!(tcp_tests::show(b"it's\xff\r\n"), r#""it's\xff\r\n""#);
/// ```
pub fn show(bytes: impl AsRef<[u8]>) -> String {
    show_within(bytes.as_ref(), WIDTH)
}

/// Like [`show`], but keeps much more.
pub(crate) fn show_evidence(bytes: &[u8]) -> String {
    show_within(bytes, EVIDENCE_WIDTH)
}

fn show_within(bytes: &[u8], width: usize) -> String {
    if fitting(bytes.iter(), width) == bytes.len() {
        return format!("\"{}\"", escape(bytes));
    }
    let head = escape(&bytes[..fitting(bytes.iter(), width * 3 / 5)]);
    let tail = escape(&bytes[bytes.len() - fitting(bytes.iter().rev(), width / 5)..]);
    format!("\"{head}\"…\"{tail}\" ({} bytes)", bytes.len())
}

/// Returns how many of `bytes` fit in `width` characters once they are escaped.
fn fitting<'a>(bytes: impl Iterator<Item = &'a u8>, width: usize) -> usize {
    let mut used = 0;
    let fits = |byte: &&u8| {
        used += byte.escape_ascii().len();
        used <= width
    };
    bytes.take_while(fits).count()
}

/// Escapes bytes for use between double quotes, which also makes them a Python literal.
pub(crate) fn escape(bytes: &[u8]) -> String {
    bytes.escape_ascii().to_string().replace("\\'", "'")
}

/// Returns a format for `printf` that can be put between single quotes. Only octal escapes are portable.
pub(crate) fn printf_format(bytes: &[u8]) -> String {
    let escape = |(index, &byte): (usize, &u8)| match byte {
        b'%' => "%%".into(),
        b'\\' | b'\r' | b'\n' | b'\t' => byte.escape_ascii().to_string(),
        b'-' if index == 0 => "\\055".into(),
        b' '..=b'~' if byte != b'\'' => char::from(byte).to_string(),
        _ => format!("\\{byte:03o}"),
    };
    bytes.iter().enumerate().map(escape).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_input_keeps_both_ends_and_its_length() {
        let text = show(format!("start{}end\n", "x".repeat(991)));
        assert!(text.starts_with("\"startx"), "{text}");
        assert!(text.ends_with("xend\\n\" (1000 bytes)"), "{text}");
    }

    #[test]
    #[cfg(unix)]
    fn printf_writes_every_byte_back() {
        let bytes: Vec<u8> = b"-\x001".iter().copied().chain(0..=255).collect();
        let script = format!("printf '{}'", printf_format(&bytes));
        let mut shell = std::process::Command::new("sh");
        assert_eq!(shell.args(["-c", &script]).output().unwrap().stdout, bytes);
    }
}
