//! Escapes control characters in untrusted text.

use std::borrow::Cow;

use backlings_base::text::skip_printable_ascii;

/// Escapes terminal control characters, bidirectional overrides and characters that are invalid in
/// XML. Tabs and line endings are preserved.
pub fn escape_controls(text: &str) -> Cow<'_, str> {
    // Fast path: every string in a course passes through here at startup, and nearly all of them
    // are printable ASCII.
    let mut unchecked = skip_printable_ascii(text.as_bytes());
    while let [b'\n', line @ ..] = unchecked {
        unchecked = skip_printable_ascii(line);
    }
    if unchecked.is_empty() {
        return text.into();
    }

    let mut escaped = String::with_capacity(text.len());
    for (index, character) in text.char_indices() {
        match character {
            '\n' | '\t' => escaped.push(character),
            '\r' if text[index..].starts_with("\r\n") => escaped.push(character),
            '\0'..='\x1f'
            | '\x7f'..='\u{9f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2066}'..='\u{2069}'
            | '\u{fffe}'..='\u{ffff}' => escaped.extend(character.escape_unicode()),
            _ => escaped.push(character),
        }
    }
    escaped.into()
}
