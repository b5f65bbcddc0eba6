//! Makes the output of compilers and learners' programs safe to print.
//!
//! Colors are kept if the terminal shows them. All other escape sequences and control characters
//! are removed or made visible.

use super::style::Style;

/// Bytes beyond this limit are dropped from each line. No screen is that wide.
const LINE_LIMIT: usize = 8 * 1024;
const TAB: usize = 8;

/// Returns the sanitized lines of `text`. The iterator is lazy, so showing one screen of a long
/// text is cheap.
pub fn lines<'a>(text: &'a str, style: &Style) -> impl Iterator<Item = String> + 'a {
    let color = style.color();
    text.lines().map(move |raw| line(raw, color))
}

/// Sanitizes `text` and collapses it into one line.
pub fn one_line(text: &str, style: &Style) -> String {
    line(&backlings_base::text::one_line(text), style.color())
}

/// Makes one line of output safe to print, and truncates it if it is too long.
fn line(raw: &str, color: bool) -> String {
    // Progress bars use carriage returns to overwrite the line, so keep only the final text.
    let final_text = raw
        .trim_end_matches('\r')
        .rsplit('\r')
        .next()
        .unwrap_or_default();
    let end = final_text.floor_char_boundary(LINE_LIMIT);
    let mut safe = SafeLine {
        color,
        ..SafeLine::default()
    };
    let mut characters = final_text[..end].chars();
    while let Some(character) = characters.next() {
        match character {
            '\x1b' => safe.escape(&mut characters),
            '\t' => safe.tab(),
            _ => safe.push(character),
        }
    }

    let omitted_bytes = final_text.len() - end;
    safe.finish(omitted_bytes)
}

/// Builds one sanitized line.
#[derive(Default)]
struct SafeLine {
    line: String,
    columns: usize,
    color: bool,
    colored: bool,
}

impl SafeLine {
    fn push(&mut self, character: char) {
        match character {
            '\0'..='\x1f' => self.push_str(&format!("^{}", char::from(character as u8 + b'@'))),
            '\x7f' => self.push_str("^?"),
            // Some terminals interpret C1 controls, and bidirectional overrides can disguise text.
            '\u{80}'..='\u{9f}'
            | '\u{202a}'..='\u{202e}'
            | '\u{2066}'..='\u{2069}'
            | '\u{feff}' => {
                self.push_str(&format!("\\u{{{:x}}}", character as u32));
            }
            _ => {
                self.line.push(character);
                self.columns += backlings_base::text::width(character.encode_utf8(&mut [0; 4]));
            }
        }
    }

    fn push_str(&mut self, ascii: &str) {
        self.line.push_str(ascii);
        self.columns += ascii.len();
    }

    fn tab(&mut self) {
        let spaces = TAB - self.columns % TAB;
        self.push_str(&" ".repeat(spaces));
    }

    /// Consumes the escape sequence that follows an ESC, and keeps it only if it sets a color.
    fn escape(&mut self, input: &mut std::str::Chars<'_>) {
        let after_escape = input.as_str();
        match input.next() {
            Some('[') => {
                let final_byte = input.find(|c| matches!(c, '\x40'..='\x7e'));
                let consumed = after_escape.len() - input.as_str().len();
                let sequence = &after_escape[..consumed];

                let has_only_numbers = sequence[1..]
                    .bytes()
                    .all(|byte| byte.is_ascii_digit() || b";:m".contains(&byte));
                let sets_color = final_byte == Some('m') && has_only_numbers;
                if sets_color && self.color {
                    self.line.push('\x1b');
                    self.line.push_str(sequence);
                    self.colored = true;
                }
            }
            // Skip control strings, such as operating system commands (OSC), up to their
            // terminator.
            Some(']' | 'P' | 'X' | '^' | '_') => {
                let terminator = input.find(|c| matches!(c, '\x07' | '\u{9c}' | '\x1b'));
                if terminator == Some('\x1b') && input.as_str().starts_with('\\') {
                    input.next();
                }
            }
            // Skip sequences with intermediate bytes up to their final byte.
            Some(' '..='/') => {
                input.find(|c| matches!(c, '\x30'..='\x7e'));
            }
            _ => {}
        }
    }

    fn finish(mut self, dropped: usize) -> String {
        if self.colored {
            self.line.push_str("\x1b[0m");
        }
        if dropped > 0 {
            self.line.push_str(&format!(" [{dropped} more bytes]"));
        }
        self.line
    }
}

#[cfg(test)]
mod tests {

    use super::*;

    fn plain(text: &str) -> Vec<String> {
        lines(text, &Style::plain()).collect()
    }

    fn colored(text: &str) -> String {
        lines(text, &Style::colored())
            .collect::<Vec<_>>()
            .join("\n")
    }

    #[test]
    fn only_color_sequences_are_kept() {
        assert_eq!(colored("\x1b[31mred"), "\x1b[31mred\x1b[0m");
        assert_eq!(
            colored("\x1b[38;2;1;2;3mx\x1b[0m"),
            "\x1b[38;2;1;2;3mx\x1b[0m\x1b[0m"
        );
        assert_eq!(plain("\x1b[31mred\x1b[0m"), ["red"]);
        assert_eq!(colored("a\x1b[2Jb\x1b[10;10Hc\x1b[?1049hd\x1bce"), "abcde");
        assert_eq!(colored("a\x1b]0;title\x07b\x1b]8;;http://x\x1b\\c"), "abc");
        assert_eq!(colored("a\x1bPq#0\x1b\\b\x1b(0c"), "abc");
        assert_eq!(
            colored("a\x1b[>4;1mb"),
            "ab",
            "a private sequence that ends in m is not a color"
        );
    }

    #[test]
    fn an_unterminated_sequence_does_not_affect_the_next_line() {
        assert_eq!(plain("a\x1b]0;title\nb"), ["a", "b"]);
        assert_eq!(plain("a\x1b[31\nb"), ["a", "b"]);
        assert_eq!(plain("a\x1b"), ["a"]);
    }

    #[test]
    fn controls_are_made_visible_and_tabs_are_expanded() {
        assert_eq!(
            plain("bell\x07 back\x08 nul\0 del\x7f"),
            ["bell^G back^H nul^@ del^?"]
        );
        assert_eq!(plain("c1 \u{9b}31m"), ["c1 \\u{9b}31m"]);
        assert_eq!(plain("a\u{202e}b"), ["a\\u{202e}b"]);
        assert_eq!(
            plain("a\tb\n12345678\tc"),
            ["a       b", "12345678        c"]
        );
        assert_eq!(plain("漢\tb"), ["漢      b"]);
    }

    #[test]
    fn a_carriage_return_overwrites_the_line() {
        assert_eq!(plain("10 %\r20 %\r100 %\r\nnext\r\n"), ["100 %", "next"]);
    }

    #[test]
    fn long_lines_are_truncated_with_a_note() {
        let long = "é".repeat(10_000);
        let shown = plain(&long);
        assert_eq!(shown.len(), 1);
        assert!(
            shown[0].ends_with(" [11808 more bytes]"),
            "{}",
            &shown[0][8000..]
        );
        assert!(shown[0].len() < LINE_LIMIT + 100);
    }

    #[test]
    fn one_line_has_no_breaks() {
        assert_eq!(one_line("a\n  b\x1b[2J\tc", &Style::plain()), "a b c");
    }

    /// Returns a character, which is often a control character, or an escape sequence, which may be
    /// incomplete.
    fn fragment(rng: &mut seeded::Rng) -> String {
        match rng.below(3) {
            0 => char::from_u32(rng.range(..=u32::from(char::MAX)))
                .unwrap_or('?')
                .into(),
            1 => char::from(rng.range(0..=0x9f_u8)).into(),
            _ => {
                let introducer = rng.pick(&["", "[", "]", "P", "("]);
                let length = rng.below(5);
                let parameters = rng.vec(length, |rng| char::from(*rng.pick(b"0123456789;?")));
                let last = rng.pick(&["", "m", "m", "h", "l", "A", "H", "J"]);
                format!("\x1b{introducer}{}{last}", String::from_iter(parameters))
            }
        }
    }

    #[test]
    fn no_control_character_gets_through() {
        seeded::cases(256, |rng| {
            let text = rng.vec(rng.size(), fragment).concat();

            for line in lines(&text, &Style::plain()) {
                assert!(!line.contains(char::is_control), "{line:?} in {text:?}");
            }
            for line in lines(&text, &Style::colored()) {
                let bare = console::strip_ansi_codes(&line);
                assert!(!bare.contains(char::is_control), "{line:?} in {text:?}");
            }
        });
    }
}
