//! Wraps text without breaking its words, its commands or its colors.

use std::iter;

use console::{AnsiCodeIterator, strip_ansi_codes};
use unicode_segmentation::UnicodeSegmentation;

use super::shell::{self, Script};
use super::spacing::{one_line, pad_left, width};

const RESET: &str = "\x1b[0m";
/// What sets code apart in a sentence: backticks, or the color that replaces them in a terminal.
const CODE_DELIMITERS: [(&str, &str); 2] = [("`", "`"), ("\x1b[36m", RESET)];

/// Word-wraps a paragraph. The first line is prefixed with `first` and the others with `rest`.
/// Words longer than a line are split.
pub fn wrap(text: &str, columns: usize, first: &str, rest: &str) -> Vec<String> {
    flow(&one_line(text), columns, first, rest)
}

/// Wraps a line at spaces without collapsing them, so that code and values stay as they are.
pub fn fold_at_spaces(line: &str, columns: usize) -> Vec<String> {
    flow(line, columns, "", "")
}

/// Like [`fold_at_spaces`], but continuation rows are indented like the first row, and by at least
/// two columns.
pub fn fold_hanging(line: &str, columns: usize) -> Vec<String> {
    fold_with_indent(line, columns, visible_indentation(line).max(2))
}

/// Like [`fold_at_spaces`], but continuation rows are indented further than the first row, so that
/// they don't look like lines of their own.
pub fn fold_code(line: &str, columns: usize) -> Vec<String> {
    fold_with_indent(line, columns, visible_indentation(line) + 4)
}

fn fold_with_indent(line: &str, columns: usize, indent: usize) -> Vec<String> {
    if width(line) <= columns {
        return vec![line.into()];
    }

    flow(line, columns, "", &" ".repeat(indent.min(columns / 2)))
}

fn visible_indentation(line: &str) -> usize {
    let plain = strip_ansi_codes(line);
    plain.len() - plain.trim_start_matches(' ').len()
}

/// Hard-wraps a line at `columns` columns.
pub fn fold(line: &str, columns: usize) -> Vec<String> {
    carry_colors(split(line, columns))
}

impl Script {
    /// Wraps the script's next line, between its words if possible. Its comment is wrapped as prose.
    pub fn fold(&mut self, line: &str, columns: usize) -> Vec<String> {
        self.fold_with(line, columns, |comment, prefix| {
            wrap(comment, columns, prefix, prefix)
        })
    }
}

/// Splits text after each space, except inside a command.
pub fn words(mut text: &str) -> impl Iterator<Item = &str> {
    iter::from_fn(move || {
        let after = after_command(text).unwrap_or(text);
        let rest = after.split_once(' ').map_or("", |(_, rest)| rest);
        let word = &text[..text.len() - rest.len()];
        text = rest;
        (!word.is_empty()).then_some(word)
    })
}

/// Returns what follows the command that `text` begins with, if it begins with one.
fn after_command(text: &str) -> Option<&str> {
    if !text.starts_with(['(', '`', '\x1b']) {
        return None;
    }
    CODE_DELIMITERS.into_iter().find_map(|(open, close)| {
        let code = text.trim_start_matches('(').strip_prefix(open)?;
        let (code, rest) = code.split_once(close)?;
        shell::is_command(code).then_some(rest)
    })
}

fn flow(text: &str, columns: usize, first: &str, rest: &str) -> Vec<String> {
    if width(first) + width(text) <= columns {
        return vec![format!("{first}{text}")];
    }

    let mut rows = break_between_words(text, columns, first, rest);
    for row in &mut rows {
        row.truncate(row.trim_end().len());
    }

    carry_colors(rows.iter().flat_map(|row| split(row, columns)).collect())
}

/// Wraps text at spaces. The first row starts with `first_prefix`, and the others with
/// `next_prefix`.
fn break_between_words(
    text: &str,
    columns: usize,
    first_prefix: &str,
    next_prefix: &str,
) -> Vec<String> {
    let mut rows = Vec::new();
    let mut row = first_prefix.to_string();
    let mut row_width = width(first_prefix);
    let mut has_words = false;

    for word_and_space in words(text) {
        let word = word_and_space.trim_end_matches(' ');
        let word_width = width(word);
        let overflows = |row_width: usize| word_width > 0 && row_width + word_width > columns;

        if has_words && overflows(row_width) {
            rows.push(row);
            row = next_prefix.into();
            row_width = width(next_prefix);
        }

        if overflows(row_width) {
            // The word is too long for any row. The text continues on its last one.
            rows.extend(long_word(&row, word, columns));
            row = rows.pop().unwrap_or_default();
            row_width = width(&row);
        } else {
            row += word;
            row_width += word_width;
        }
        has_words |= word_width > 0;

        if word.len() < word_and_space.len() {
            // A space beyond the edge couldn't be trimmed if a color code followed it.
            if row_width < columns {
                row.push(' ');
            }
            row_width += 1;
        }
    }

    rows.push(row);
    rows
}

/// Lays out a word or a command that doesn't fit after `prefix`. An indentation gives way first.
fn long_word(prefix: &str, word: &str, columns: usize) -> Vec<String> {
    let line = format!("{prefix}{word}");
    if prefix.trim().is_empty() && width(word) <= columns {
        vec![pad_left(word, columns)]
    } else if word.contains(' ') {
        Script::default().fold(&strip_ansi_codes(&line), columns)
    } else {
        split(&line, columns)
    }
}

/// Breaks a line at the last column, even in the middle of a word.
fn split(line: &str, columns: usize) -> Vec<String> {
    if width(line) <= columns {
        return vec![line.into()];
    }

    let mut rows = Vec::new();
    let mut row = String::new();
    let mut row_width = 0;
    for (chunk, is_escape_code) in AnsiCodeIterator::new(line) {
        if is_escape_code {
            row += chunk;
            continue;
        }

        for grapheme in chunk.graphemes(true) {
            let grapheme_width = width(grapheme);
            if row_width > 0 && row_width + grapheme_width > columns {
                rows.push(row);
                row = String::new();
                row_width = 0;
            }
            row += grapheme;
            row_width += grapheme_width;
        }
    }

    rows.push(row);
    rows
}

/// Ends the colors that are active at the end of each row, and resumes them on the next one.
fn carry_colors(mut rows: Vec<String>) -> Vec<String> {
    let mut colors = String::new();
    for row in &mut rows {
        // The loop below reads these codes again, along with the rest of the row.
        row.insert_str(0, &colors);
        colors.clear();
        if !row.contains('\x1b') {
            continue;
        }

        for (code, _) in AnsiCodeIterator::new(row).filter(|(_, is_code)| *is_code) {
            if code == RESET || code == "\x1b[m" {
                colors.clear();
            } else if code.ends_with('m') {
                colors += code;
            }
        }

        if !colors.is_empty() {
            *row += RESET;
        }
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapping_breaks_at_spaces_and_indents() {
        let lines = wrap("one two three four", 9, "- ", "  ");
        assert_eq!(lines, ["- one two", "  three", "  four"]);
        assert_eq!(wrap("", 5, "", ""), [""]);
        assert_eq!(wrap("abcdefgh xy", 4, "", ""), ["abcd", "efgh", "xy"]);
    }

    #[test]
    fn folding_preserves_colors_and_every_character() {
        let lines = fold("\x1b[31mabcdef\x1b[0mgh", 4);
        assert_eq!(lines, ["\x1b[31mabcd\x1b[0m", "\x1b[31mef\x1b[0mgh"]);
        assert_eq!(fold("漢字漢", 3), ["漢", "字", "漢"]);
        assert_eq!(
            fold("漢", 1),
            ["漢"],
            "a character wider than the line gets its own row"
        );
    }

    #[test]
    fn an_emoji_of_several_code_points_stays_whole() {
        for emoji in ["❤\u{fe0f}", "👩\u{200d}💻", "🇧🇷"] {
            assert_eq!(fold(&emoji.repeat(3), 5), [emoji.repeat(2), emoji.into()]);
        }
    }

    #[test]
    fn folding_at_spaces_keeps_words_whole() {
        let folded = |line, columns| fold_at_spaces(line, columns);
        assert_eq!(
            folded("    let x = one(two)", 14),
            ["    let x =", "one(two)"]
        );
        assert_eq!(folded("abcdefgh xy", 4), ["abcd", "efgh", "xy"]);
        assert_eq!(
            folded("a \x1b[31mb cd\x1b[0m", 4),
            ["a \x1b[31mb\x1b[0m", "\x1b[31mcd\x1b[0m"]
        );
    }

    #[test]
    fn a_command_in_a_sentence_stays_on_one_row_or_continues_after_a_backslash() {
        let wrapped = |columns| wrap("Now run `cargo run -- hint`.", columns, "", "");
        assert_eq!(wrapped(20), ["Now run", "`cargo run -- hint`."]);
        assert_eq!(wrapped(16), ["Now run", "`cargo run -- \\", "  hint`."]);
    }

    #[test]
    fn a_word_loses_its_indentation_before_it_is_split() {
        assert_eq!(
            fold_hanging("    at main.rs:7", 10),
            ["    at", " main.rs:7"]
        );
    }
}
