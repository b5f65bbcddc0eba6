//! Measures, wraps and escapes text that may contain colors and wide characters, and formats counts
//! and durations.

use console::AnsiCodeIterator;

/// Returns the display width of `text` in terminal columns.
pub fn width(text: &str) -> usize {
    if is_printable_ascii(text) {
        text.len()
    } else {
        console::measure_text_width(text)
    }
}

/// Returns whether `text` is only ASCII, without control characters. Nearly every string is, so this
/// is a fast path, and it uses a loop that is also fast in an unoptimized build.
fn is_printable_ascii(text: &str) -> bool {
    let mut rest = text.as_bytes();
    while let [b' '..=b'~', others @ ..] = rest {
        rest = others;
    }
    rest.is_empty()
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

/// Escapes plain text, such as `Option<T>`, for use within one line of Markdown.
pub fn escape_markdown(text: &str) -> String {
    let mut escaped = String::new();
    for each in text.chars() {
        if "\\`*_~[]<&#".contains(each) {
            escaped.push('\\');
        }
        escaped.push(if each.is_control() { ' ' } else { each });
    }
    escaped
}

/// Word-wraps a paragraph. The first line is prefixed with `first` and the others with `rest`.
/// Words longer than a line are split.
pub fn wrap(text: &str, columns: usize, first: &str, rest: &str) -> Vec<String> {
    let columns = columns.max(1);
    let mut lines = Vec::new();
    let mut line = first.to_string();
    let mut used = width(first);
    let mut empty = true;
    for word in text.split_whitespace() {
        let needed = width(word);
        if !empty && used + 1 + needed > columns {
            lines.push(std::mem::replace(&mut line, rest.to_string()));
            used = width(rest);
            empty = true;
        }
        if !empty {
            line.push(' ');
            used += 1;
        }
        line.push_str(word);
        used += needed;
        empty = false;
    }
    lines.push(line);
    if lines.iter().all(|line| width(line) <= columns) {
        return lines;
    }
    lines.iter().flat_map(|line| fold(line, columns)).collect()
}

/// Hard-wraps a line at `columns` columns, carrying colors over to the next row.
pub fn fold(line: &str, columns: usize) -> Vec<String> {
    folded(line, columns, false)
}

/// Like [`fold`], but breaks after the last space in a row if there is one.
pub fn fold_at_spaces(line: &str, columns: usize) -> Vec<String> {
    folded(line, columns, true)
}

/// Wraps a line at spaces without collapsing them, so that code stays readable. Continuation rows
/// are indented like the first row, and by at least two columns.
pub fn fold_hanging(line: &str, columns: usize) -> Vec<String> {
    let mut rows = fold_at_spaces(line, columns);
    if rows.len() > 1 {
        let plain = console::strip_ansi_codes(line);
        let indent = plain.len() - plain.trim_start_matches(' ').len();
        let indent = indent.max(2).min(columns / 2);
        let rest = rows.split_off(1).concat();
        let rest = fold_at_spaces(rest.trim_start(), columns - indent);
        rows.extend(rest.iter().map(|row| format!("{:indent$}{row}", "")));
        for row in &mut rows {
            row.truncate(row.trim_end().len());
        }
    }
    rows
}

fn folded(line: &str, columns: usize, at_spaces: bool) -> Vec<String> {
    let columns = columns.max(1);
    if width(line) <= columns {
        return vec![line.to_string()];
    }
    let mut lines = Vec::new();
    let (mut current, mut used, mut colors) = (String::new(), 0, String::new());
    // The offset after the last space between words, and the colors active there.
    let mut blank: Option<(usize, String)> = None;
    for (piece, is_code) in AnsiCodeIterator::new(line) {
        if is_code {
            let reset = piece == "\x1b[0m" || piece == "\x1b[m";
            if reset {
                colors.clear();
            } else if piece.ends_with('m') {
                colors.push_str(piece);
            }
            current.push_str(piece);
            continue;
        }
        for character in piece.chars() {
            let needed = width(character.encode_utf8(&mut [0; 4]));
            if used > 0 && used + needed > columns {
                let (at, before) = blank.take().unwrap_or((current.len(), colors.clone()));
                let rest = format!("{before}{}", &current[at..]);
                current.truncate(at);
                if !before.is_empty() {
                    current.push_str("\x1b[0m");
                }
                used = width(&rest);
                lines.push(std::mem::replace(&mut current, rest));
            }
            current.push(character);
            used += needed;
            if at_spaces && character == ' ' && !current.trim_start().is_empty() {
                blank = Some((current.len(), colors.clone()));
            }
        }
    }
    lines.push(current);
    lines
}

/// Replaces each run of whitespace with one space, and trims both ends.
pub fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Formats a count with a noun: "1 test", "2 tests".
pub fn count(number: usize, one: &str) -> String {
    let plural = if number == 1 { "" } else { "s" };
    format!("{number} {one}{plural}")
}

/// Formats a short duration: "0.12 s", "3.4 s", "2 min 5 s".
pub fn seconds(time: std::time::Duration) -> String {
    let all = time.as_secs_f64();
    match time.as_secs() {
        0 => format!("{all:.2} s"),
        1..10 => format!("{all:.1} s"),
        10..60 => format!("{} s", time.as_secs()),
        whole => format!("{} min {} s", whole / 60, whole % 60),
    }
}

/// Formats time spent working: "45 s", "25 min", "12 h 30 min".
pub fn hours(seconds: u64) -> String {
    match (seconds / 3600, seconds / 60 % 60) {
        (0, 0) => format!("{seconds} s"),
        (0, minutes) => format!("{minutes} min"),
        (hours, minutes) => format!("{hours} h {minutes:02} min"),
    }
}

/// Returns `name` with its first letter in uppercase.
pub fn capitalized(name: &str) -> String {
    let mut letters = name.chars();
    let first = letters.next().into_iter().flat_map(char::to_uppercase);
    first.chain(letters).collect()
}

/// Lists the first three names and counts the rest, as in "a, b, c and 2 more".
pub fn first_few(names: &[String]) -> String {
    match names.split_at(names.len().min(3)) {
        (first, []) => first.join(", "),
        (first, rest) => format!("{} and {} more", first.join(", "), rest.len()),
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn escaped_markdown_has_no_markup_and_stays_on_one_line() {
        let escaped = escape_markdown("[a](b) *c*\n`Vec<T>` &amp; C#, v1.2");
        assert_eq!(escaped, r"\[a\](b) \*c\* \`Vec\<T>\` \&amp; C\#, v1.2");
    }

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
            ["    let x = ", "one(two)"]
        );
        assert_eq!(folded("abcdefgh xy", 4), ["abcd", "efgh", " xy"]);
        assert_eq!(
            folded("a \x1b[31mb cd\x1b[0m", 4),
            ["a \x1b[31mb \x1b[0m", "\x1b[31mcd\x1b[0m"]
        );
    }

    #[test]
    fn short_durations_are_rounded() {
        let shown = |millis| seconds(Duration::from_millis(millis));
        assert_eq!(shown(123), "0.12 s");
        assert_eq!(shown(3_440), "3.4 s");
        assert_eq!(shown(12_900), "12 s");
        assert_eq!(shown(125_000), "2 min 5 s");
    }

    #[test]
    fn long_durations_use_hours_and_minutes() {
        assert_eq!(
            [0, 59, 60, 3599, 3600, 45_000].map(hours),
            [
                "0 s",
                "59 s",
                "1 min",
                "59 min",
                "1 h 00 min",
                "12 h 30 min"
            ]
        );
    }

    #[test]
    fn counts_are_pluralized() {
        assert_eq!(count(1, "test"), "1 test");
        assert_eq!(count(0, "test"), "0 tests");
    }
}
