//! Wraps the source lines of a compiler message so that the `^^^` marks stay below their code.

use std::iter;

use backlings_base::text;

/// The characters that compilers draw below a source line.
const MARKS: [char; 8] = [' ', '^', '-', '~', '+', '|', '_', '/'];

/// Wraps each source line together with the lines that annotate it. Other lines are left as they
/// are.
pub(super) fn wrap(
    lines: impl Iterator<Item = String>,
    width: usize,
) -> impl Iterator<Item = String> {
    let mut lines = lines.peekable();
    let snippets = iter::from_fn(move || {
        let source = lines.next()?;
        let gutter = gutter_width(&source);
        let below = iter::from_fn(|| lines.next_if(|line| is_annotation(line, gutter)));
        let snippet = Vec::from_iter(iter::once(source).chain(below));
        let fits = snippet.iter().all(|line| text::width(line) <= width);
        Some(
            if fits || width <= gutter || (gutter == 0 && snippet.len() == 1) {
                snippet
            } else {
                wrap_snippet(&snippet, gutter, width - gutter)
            },
        )
    });
    snippets.flatten()
}

/// Returns the width of a prefix such as `12 | `, or zero if the line has none.
fn gutter_width(line: &str) -> usize {
    let line = console::strip_ansi_codes(line);
    let number = line.split_once(" | ").map(|(number, _)| number);
    let number = number.filter(|it| it.trim().parse::<u32>().is_ok());
    number.map_or(0, |number| number.len() + " | ".len())
}

fn is_annotation(line: &str, gutter: usize) -> bool {
    let line = console::strip_ansi_codes(line);
    match gutter {
        // Python prints only the marks.
        0 => line.contains('^') && line.chars().all(|it| matches!(it, ' ' | '^' | '~')),
        _ => line.trim_start().starts_with("| "),
    }
}

/// Splits all lines at the same columns, and puts each piece of an annotation below its piece of
/// the source line. A label after the marks is wrapped at spaces.
fn wrap_snippet(snippet: &[String], gutter: usize, columns: usize) -> Vec<String> {
    let unnumbered = match gutter {
        0 => String::new(),
        _ => text::pad_left("| ", gutter),
    };
    let (number, code) = split_at(&snippet[0], gutter);
    let prefixes = iter::once(&number).chain(iter::repeat(&unnumbered));
    let pieces = prefixes.zip(text::fold(&code, columns));
    let mut rows = Vec::from_iter(
        pieces
            .map(|(prefix, it)| format!("{prefix}{it}"))
            .enumerate(),
    );
    for line in &snippet[1..] {
        let (prefix, annotation) = split_at(line, gutter);
        let plain = console::strip_ansi_codes(&annotation);
        let last = (plain.len() - plain.trim_start_matches(MARKS).len()) / columns;
        let (marks, labeled) = split_at(&annotation, last * columns);
        let marks = text::fold(&marks, columns).into_iter().enumerate();
        let labeled = iter::repeat(last).zip(text::fold_at_spaces(&labeled, columns));
        for (index, piece) in marks.chain(labeled) {
            if !console::strip_ansi_codes(&piece).trim().is_empty() {
                rows.push((index, format!("{prefix}{}", piece.trim_end())));
            }
        }
    }
    rows.sort_by_key(|(index, _)| *index);
    rows.into_iter().map(|(_, row)| row).collect()
}

/// Splits a line at a column, and keeps the colors of both parts.
fn split_at(line: &str, column: usize) -> (String, String) {
    if column == 0 {
        return (String::new(), line.into());
    }
    let mut pieces = text::fold(line, column).into_iter();
    (pieces.next().unwrap_or_default(), pieces.collect())
}

#[cfg(test)]
mod tests {
    fn wrapped(lines: &[&str], width: usize) -> Vec<String> {
        let rows = super::wrap(lines.iter().map(|line| line.to_string()), width);
        Vec::from_iter(rows.map(|row| console::strip_ansi_codes(&row).into_owned()))
    }

    #[test]
    fn marks_stay_below_their_code() {
        let rust = [
            "\x1b[94m12 |\x1b[0m let total: u32 = add(first, second);",
            "   |            ---              \x1b[31m^^^^^^ expected a number\x1b[0m",
        ];
        let expected = [
            "12 | let total: u32 = add(",
            "   |            ---",
            "   | first, second);",
            "   |        ^^^^^^",
            "   | expected a number",
        ];
        let rows = wrapped(&rust, 26);
        assert_eq!(
            Vec::from_iter(rows.iter().map(|row| row.trim_end())),
            expected
        );
        assert_eq!(
            wrapped(&["x = (1 2)", "       ^"], 5),
            ["x = (", "1 2)", "  ^"]
        );
    }
}
