//! Wraps text without breaking its words, its commands or its colors.

use std::{iter, mem};

use console::{AnsiCodeIterator, strip_ansi_codes};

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
    if width(line) <= columns {
        return vec![line.into()];
    }

    let plain = strip_ansi_codes(line);
    let own_indent = plain.len() - plain.trim_start_matches(' ').len();
    let indent = " ".repeat(own_indent.max(2).min(columns / 2));

    flow(line, columns, "", &indent)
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

fn break_between_words(text: &str, columns: usize, first: &str, rest: &str) -> Vec<String> {
    let mut rows = Vec::new();
    let mut row = first.to_string();
    let mut used = width(first);
    let mut has_words = false;

    for spaced in words(text) {
        let word = spaced.trim_end_matches(' ');
        let needed = width(word);
        if needed > 0 && has_words && used + needed > columns {
            rows.push(mem::replace(&mut row, rest.into()));
            used = width(rest);
        }

        if needed > 0 && used + needed > columns {
            rows.extend(long_word(&row, word, columns));
            row = rows.pop().unwrap_or_default();
            used = width(&row);
        } else {
            row += word;
            used += needed;
        }
        has_words |= needed > 0;

        if word.len() < spaced.len() {
            // A space beyond the edge couldn't be trimmed if a color code followed it.
            if used < columns {
                row.push(' ');
            }
            used += 1;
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

fn split(line: &str, columns: usize) -> Vec<String> {
    if width(line) <= columns {
        return vec![line.into()];
    }

    let mut rows = Vec::new();
    let mut row = String::new();
    let mut used = 0;
    for (piece, is_code) in AnsiCodeIterator::new(line) {
        if is_code {
            row += piece;
            continue;
        }

        for character in piece.chars() {
            let needed = width(character.encode_utf8(&mut [0; 4]));
            if used > 0 && used + needed > columns {
                rows.push(mem::take(&mut row));
                used = 0;
            }
            row.push(character);
            used += needed;
        }
    }

    rows.push(row);
    rows
}

/// Ends the colors that are active at the end of each row, and resumes them on the next one.
fn carry_colors(mut rows: Vec<String>) -> Vec<String> {
    let mut colors = String::new();
    for row in &mut rows {
        row.insert_str(0, &mem::take(&mut colors));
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
