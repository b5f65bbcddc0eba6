//! Measures and pads text in terminal columns, and collapses its whitespace.

/// Returns the display width of `text` in terminal columns.
pub fn width(text: &str) -> usize {
    if skip_printable_ascii(text.as_bytes()).is_empty() {
        text.len()
    } else {
        console::measure_text_width(text)
    }
}

/// Returns what follows the printable ASCII at the start. Nearly every string has nothing else, so
/// this is a fast path, and it uses a loop that is also fast in an unoptimized build.
pub fn skip_printable_ascii(mut rest: &[u8]) -> &[u8] {
    while let [b' '..=b'~', others @ ..] = rest {
        rest = others;
    }
    rest
}

/// Returns the length of a line's leading whitespace, in bytes.
pub fn indentation(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// Pads `text` on the right to at least `columns` columns.
pub fn pad(text: &str, columns: usize) -> String {
    let missing = columns.saturating_sub(width(text));
    format!("{text}{:missing$}", "")
}

/// Pads `text` on the left to at least `columns` columns.
pub fn pad_left(text: &str, columns: usize) -> String {
    let missing = columns.saturating_sub(width(text));
    format!("{:missing$}{text}", "")
}

/// Replaces each run of whitespace with one space, and trims both ends.
pub fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}
