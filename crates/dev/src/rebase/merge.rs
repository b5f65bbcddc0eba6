//! A three-way merge that aligns files by their code and ignores comments when it looks for
//! conflicts.

use backlings_course::problem_text;

/// A conflict in which the current solution and the wrong answer both changed the same code.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Conflict {
    /// The conflicting line from the old solution, without indentation.
    pub(super) code: String,
}

/// A line of code with the comments that belong to it.
#[derive(Clone, Copy)]
struct Line<'a> {
    /// The comment lines and blank lines above it.
    above: &'a str,
    /// The whole line.
    text: &'a str,
    /// The line without its trailing comment.
    code: &'a str,
}

/// Takes the changes between `base` and `wrong` and applies them to `current`.
///
/// Where both sides changed a comment, `wrong` wins, because the comment may be the mistake.
pub(super) fn merge(
    file: &str,
    base: &str,
    wrong: &str,
    current: &str,
) -> Result<String, Conflict> {
    let [
        (base_header, base),
        (wrong_header, wrong),
        (header, current),
    ] = [base, wrong, current].map(|source| parse(file, source));
    let (in_wrong, in_current) = (align(&base, &wrong), align(&base, &current));
    // If the wrong answer only moved a comment, use the comment's current wording.
    let reworded = |comment| {
        let mut pairs = base.iter().zip(&in_current);
        let same = pairs.find(|(line, _)| line.above == comment && !line.above.trim().is_empty());
        same.and_then(|(_, at)| *at)
            .map_or(comment, |at| current[at].above)
    };

    let mut merged = pick(base_header, wrong_header, header).to_string();
    let (mut wrong_next, mut current_next) = (0, 0);
    for (at, line) in base.iter().enumerate() {
        let by_wrong = inserted(&wrong, &mut wrong_next, in_wrong[at]);
        let by_current = inserted(&current, &mut current_next, in_current[at]);
        let removed_previous = |side: &[Option<usize>]| at > 0 && side[at - 1].is_none();
        let inside_removal = |side: &[Option<usize>]| removed_previous(side) && side[at].is_none();
        let both_inserted = !by_wrong.is_empty() && !by_current.is_empty();
        if (in_wrong[at].is_none() && in_current[at].is_none())
            || (!by_wrong.is_empty() && inside_removal(&in_current))
            || (!by_current.is_empty() && inside_removal(&in_wrong))
            || (both_inserted && !removed_previous(&in_wrong) && !removed_previous(&in_current))
        {
            let code = line.code.trim().to_string();
            return Err(Conflict { code });
        }

        let by_wrong = by_wrong.iter().map(|new| [reworded(new.above), new.text]);
        let by_current = by_current.iter().map(|new| [new.above, new.text]);
        // The side that replaced the previous line goes first.
        if removed_previous(&in_wrong) {
            merged.extend(by_wrong.chain(by_current).flatten());
        } else {
            merged.extend(by_current.chain(by_wrong).flatten());
        }
        if let (Some(w), Some(c)) = (in_wrong[at], in_current[at]) {
            merged.push_str(match wrong[w].above {
                above if above == line.above => current[c].above,
                above => reworded(above),
            });
            merged.push_str(pick(line.text, wrong[w].text, current[c].text));
        }
    }
    Ok(merged)
}

fn pick<'a>(base: &str, wrong: &'a str, current: &'a str) -> &'a str {
    if wrong == base { current } else { wrong }
}

/// Returns the lines that one side inserted before its line `kept`, and advances `next` past that
/// line.
fn inserted<'s, 'a>(side: &'s [Line<'a>], next: &mut usize, kept: Option<usize>) -> &'s [Line<'a>] {
    kept.map_or(&[], |kept| &side[std::mem::replace(next, kept + 1)..kept])
}

/// Splits a source file into its problem statement and its lines of code. An empty line is appended
/// as a sentinel.
fn parse<'a>(file: &str, source: &'a str) -> (&'a str, Vec<Line<'a>>) {
    let markers: &[&str] = match file.rsplit('.').next() {
        Some("rs") => &["//"],
        Some("sql" | "lua") => &["--"],
        _ => &["#", "//"],
    };
    let header = problem_text::header(file, source);
    let (mut start, mut end) = (header.len(), header.len());
    let mut lines = Vec::new();
    for text in source[start..].split_inclusive('\n') {
        let code = without_comment(text, markers);
        if !code.is_empty() {
            let above = &source[start..end];
            lines.push(Line { above, text, code });
            start = end + text.len();
        }
        end += text.len();
    }
    lines.push(Line {
        above: &source[start..],
        text: "",
        code: "",
    });
    (header, lines)
}

/// Strips a line's trailing comment. A comment marker counts only at the start of a word and
/// outside double quotes.
fn without_comment<'a>(line: &'a str, markers: &[&str]) -> &'a str {
    let starts_comment = |at: &usize| {
        let before = &line[..*at];
        before.chars().next_back().is_none_or(char::is_whitespace)
            && before.matches('"').count().is_multiple_of(2)
    };
    let found = markers.iter().flat_map(|marker| line.match_indices(marker));
    let start = found.map(|(at, _)| at).filter(starts_comment).min();
    line[..start.unwrap_or(line.len())].trim_end()
}

/// For each line of `base`, returns its index in `other`, or `None` if its code was changed or
/// removed.
fn align(base: &[Line<'_>], other: &[Line<'_>]) -> Vec<Option<usize>> {
    let code = |line: &Line<'_>| format!("{}\n", line.code);
    let [before, after] = [base, other].map(|lines| Vec::from_iter(lines.iter().map(code)));
    let mut indexes = vec![None; base.len()];
    for (from, to) in backlings_course::project::patch::align(&before, &after) {
        indexes[from] = Some(to);
    }
    indexes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mistake_survives_reworded_comments() {
        let base = "//! Old.\n\n// old\na();\nb(); // old\n/// old doc\nc();\n";
        let current = "//! New.\n\n// new\n// more\na();\nb(); // new\n/// new doc\nc();\n";
        for (from, to, current_from, current_to) in [
            ("a();", "x();", "a();", "x();"),
            ("b(); // old", "x(); // old", "b(); // new", "x(); // old"),
            ("// old\na();\n", "", "// new\n// more\na();\n", ""),
            ("/// old doc\nc();\n", "", "/// new doc\nc();\n", ""),
            ("a();", "x();\na();", "a();", "x();\na();"),
            ("c();\n", "c();\nx();\n", "c();\n", "c();\nx();\n"),
            ("/// old doc", "// mistake", "/// new doc", "// mistake"),
        ] {
            let merged = merge("x.rs", base, &base.replace(from, to), current);
            assert_eq!(
                merged,
                Ok(current.replace(current_from, current_to)),
                "{from}"
            );
        }
    }

    #[test]
    fn changes_to_adjacent_lines_merge_in_order() {
        let merged = |wrong, current| merge("x.rs", "a\nb\n", wrong, current);
        assert_eq!(merged("x\nb\n", "a\ny\n").unwrap(), "x\ny\n");
        assert_eq!(merged("a\nx\n", "y\nb\n").unwrap(), "y\nx\n");
        assert_eq!(merged("a\nx\nb\n", "y\nb\n").unwrap(), "y\nx\nb\n");
        assert_eq!(merged("x\nb\n", "a\ny\nb\n").unwrap(), "x\ny\nb\n");
    }

    #[test]
    fn changes_to_the_same_code_conflict() {
        for (wrong, current) in [
            ("x\nb\n", "y\nb\n"),
            ("a\nx\nb\n", "a\ny\nb\n"),
            ("a\nx\nb\n", "y\n"),
            ("x\n", "a\ny\nb\n"),
        ] {
            assert!(merge("x.rs", "a\nb\n", wrong, current).is_err(), "{wrong}");
        }
    }

    #[test]
    fn a_marker_in_a_string_is_not_a_comment() {
        assert_eq!(
            without_comment("f(\"a // b\"); // c\n", &["//"]),
            "f(\"a // b\");"
        );
    }
}
