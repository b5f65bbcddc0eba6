//! The problem statement, which is the leading comment of an exercise's main file. Only the stub
//! needs to contain it.

use backlings_base::syntax::Syntax;
use backlings_base::text;

use crate::File;

/// Returns the marker of the comment that `source` starts with, if that can be a problem statement.
pub(crate) fn marker(file: &str, source: &str) -> Option<&'static str> {
    let mut markers = Syntax::of(file).statement_markers.iter().copied();
    markers.find(|marker| source.starts_with(marker))
}

/// Delimits a Python docstring.
const QUOTES: &str = "\"\"\"";

/// Returns the text of a Python module's docstring, which must be at the very start.
pub fn docstring<'t>(file: &str, source: &'t str) -> Option<&'t str> {
    let (text, _) = source.strip_prefix(QUOTES)?.split_once(QUOTES)?;
    file.ends_with(".py").then_some(text)
}

/// Returns a file's leading comment or docstring verbatim, or an empty string if there is none.
pub fn header<'t>(file: &str, source: &'t str) -> &'t str {
    if let Some(text) = docstring(file, source) {
        let end = text.len() + 2 * QUOTES.len();
        let rest_of_line = source[end..].split_inclusive('\n').next();
        return &source[..end + rest_of_line.map_or(0, str::len)];
    }

    let Some(marker) = marker(file, source) else {
        return "";
    };
    let lines = source.split_inclusive('\n');
    let length = lines
        .take_while(|line| line.starts_with(marker))
        .map(str::len)
        .sum();
    &source[..length]
}

/// Adds paragraphs to the end of a file's leading comment or docstring, if it has one.
pub(crate) fn extend_header(
    file: &str,
    source: &str,
    paragraphs: &[String],
    columns: usize,
) -> String {
    if let Some(old_docstring) = docstring(file, source) {
        let mut new_docstring = format!("{}\n", old_docstring.trim_end());
        for paragraph in paragraphs {
            let escaped = paragraph.replace('\\', r"\\").replace(QUOTES, r#"\"\"\""#);
            let lines = text::wrap(&escaped, columns, "", "");
            new_docstring += &format!("\n{}\n", lines.join("\n"));
        }

        let closing_quotes_and_code = &source[QUOTES.len() + old_docstring.len()..];
        return format!("{QUOTES}{new_docstring}{closing_quotes_and_code}");
    }

    let Some(marker) = marker(file, source) else {
        return source.into();
    };

    let (old_comment, code) = source.split_at(header(file, source).len());
    let prefix = format!("{marker} ");
    let mut new_comment = format!("{}\n", old_comment.trim_end());
    for paragraph in paragraphs {
        let lines = text::wrap(paragraph, columns, &prefix, &prefix);
        new_comment += &format!("{marker}\n{}\n", lines.join("\n"));
    }
    new_comment + code
}

/// Copies the stub's problem statement into a solution that has no leading comment.
pub fn copy_header(stub: &File, solution: &mut File) {
    let (Ok(from), Ok(to)) = (
        std::str::from_utf8(&stub.bytes),
        std::str::from_utf8(&solution.bytes),
    ) else {
        return;
    };
    let text = header(&stub.name, from);
    // A comment at the top of a Python solution doesn't replace the stub's docstring.
    let has_own = match docstring(&stub.name, from) {
        Some(_) => docstring(&solution.name, to).is_some(),
        None => !header(&solution.name, to).is_empty(),
    };
    if !text.is_empty() && !has_own {
        solution.bytes = format!("{text}\n{}", to.trim_start()).into_bytes();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(name: &str, text: &str) -> File {
        File {
            name: name.into(),
            bytes: text.into(),
        }
    }

    #[test]
    fn header_is_the_leading_comment() {
        assert_eq!(
            header("a.rs", "//! # A\n//!\n\nuse x;\n//! no\n"),
            "//! # A\n//!\n"
        );
        assert_eq!(header("a.rs", "use x;\n//! no\n"), "");
        assert_eq!(header("q.sql", "-- a\n-- b\nSELECT\n"), "-- a\n-- b\n");
        assert_eq!(header("Dockerfile", "# a"), "# a");
        assert_eq!(header("Dockerfile", ""), "");
        let docstring = "\"\"\"A\n\n# B\n\"\"\"\r\n";
        assert_eq!(header("a.py", &format!("{docstring}\nx = 1\n")), docstring);
    }

    #[test]
    fn added_paragraphs_stay_inside_the_comment_or_docstring() {
        let extend = |file, source| extend_header(file, source, &[r"one \n two".into()], 10);

        assert_eq!(
            extend("a.rs", "//! A\n\nuse x;\n"),
            "//! A\n//!\n//! one \\n\n//! two\n\nuse x;\n"
        );
        assert_eq!(
            extend("a.py", "\"\"\"A\"\"\"\nx = 1\n"),
            "\"\"\"A\n\none \\\\n\ntwo\n\"\"\"\nx = 1\n"
        );
        assert_eq!(extend("a.json", "{}\n"), "{}\n");
    }

    #[test]
    fn solution_without_a_header_gets_the_stubs_header() {
        let stub = file("x.rs", "//! Text.\n\nfn x() {}\n");
        for (own, whole) in [
            ("fn y() {}\n", "//! Text.\n\nfn y() {}\n"),
            ("\nfn y() {}\n", "//! Text.\n\nfn y() {}\n"),
            ("//! Own.\n\nfn y() {}\n", "//! Own.\n\nfn y() {}\n"),
        ] {
            let mut solution = file("x.rs", own);
            copy_header(&stub, &mut solution);
            assert_eq!(solution, file("x.rs", whole));
        }
    }
}
