//! A three-way merge that aligns files by their code and ignores comments when it looks for
//! conflicts.

use backlings_base::syntax::Syntax;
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
    let (base_header, base_lines) = parse(file, base);
    let (wrong_header, wrong_lines) = parse(file, wrong);
    let (current_header, current_lines) = parse(file, current);
    let wrong_alignment = align(&base_lines, &wrong_lines);
    let current_alignment = align(&base_lines, &current_lines);

    // If the wrong answer only moved a comment, use the comment's current wording.
    let reworded =
        |comment| current_wording(comment, &base_lines, &current_lines, &current_alignment);

    let mut merged = pick(base_header, wrong_header, current_header).to_string();
    let mut wrong_next = 0;
    let mut current_next = 0;
    for (index, base_line) in base_lines.iter().enumerate() {
        let wrong_edit = Edit::at(index, &wrong_lines, &wrong_alignment, &mut wrong_next);
        let current_edit = Edit::at(index, &current_lines, &current_alignment, &mut current_next);
        if wrong_edit.conflicts_with(&current_edit) {
            let code = base_line.code.trim().to_string();
            return Err(Conflict { code });
        }

        let wrong_insertions = wrong_edit
            .inserted
            .iter()
            .flat_map(|line| [reworded(line.above), line.text]);
        let current_insertions = current_edit
            .inserted
            .iter()
            .flat_map(|line| [line.above, line.text]);
        // The side that replaced the previous line goes first.
        if wrong_edit.removed_previous {
            merged.extend(wrong_insertions);
            merged.extend(current_insertions);
        } else {
            merged.extend(current_insertions);
            merged.extend(wrong_insertions);
        }

        // The line itself remains only if both sides kept it.
        if let (Some(wrong_line), Some(current_line)) = (wrong_edit.kept, current_edit.kept) {
            if wrong_line.above == base_line.above {
                merged.push_str(current_line.above);
            } else {
                merged.push_str(reworded(wrong_line.above));
            }
            merged.push_str(pick(base_line.text, wrong_line.text, current_line.text));
        }
    }
    Ok(merged)
}

/// Returns how the current solution words a comment from the base. Any other comment is returned
/// as it is.
fn current_wording<'a>(
    comment: &'a str,
    base_lines: &[Line<'a>],
    current_lines: &[Line<'a>],
    alignment: &[Option<usize>],
) -> &'a str {
    if comment.trim().is_empty() {
        return comment;
    }
    let Some(base_index) = base_lines.iter().position(|line| line.above == comment) else {
        return comment;
    };

    match alignment[base_index] {
        Some(current_index) => current_lines[current_index].above,
        None => comment,
    }
}

/// What one side did at one line of the base.
struct Edit<'s, 'a> {
    /// The side's own version of the line, unless it changed or removed the code.
    kept: Option<Line<'a>>,
    /// The lines that it inserted before a line that it kept.
    inserted: &'s [Line<'a>],
    removed_previous: bool,
}

impl<'s, 'a> Edit<'s, 'a> {
    /// Returns the edit at the base's line `index`. `next` is the side's first line that hasn't been
    /// merged, and advances past the line that it kept.
    fn at(
        index: usize,
        side: &'s [Line<'a>],
        alignment: &[Option<usize>],
        next: &mut usize,
    ) -> Self {
        let mut edit = Self {
            kept: None,
            inserted: &[],
            removed_previous: index > 0 && alignment[index - 1].is_none(),
        };
        if let Some(kept) = alignment[index] {
            edit.kept = Some(side[kept]);
            edit.inserted = &side[*next..kept];
            *next = kept + 1;
        }
        edit
    }

    fn conflicts_with(&self, other: &Self) -> bool {
        let both_removed = self.kept.is_none() && other.kept.is_none();
        let both_only_inserted = self.only_inserts() && other.only_inserts();
        both_removed
            || both_only_inserted
            || self.inserts_inside_removal_by(other)
            || other.inserts_inside_removal_by(self)
    }

    /// Returns whether the inserted lines are an addition that replaces nothing.
    fn only_inserts(&self) -> bool {
        !self.inserted.is_empty() && !self.removed_previous
    }

    fn inserts_inside_removal_by(&self, other: &Self) -> bool {
        !self.inserted.is_empty() && other.removed_previous && other.kept.is_none()
    }
}

fn pick<'a>(base: &str, wrong: &'a str, current: &'a str) -> &'a str {
    if wrong == base { current } else { wrong }
}

/// Splits a source file into its problem statement and its lines of code. An empty line is appended
/// as a sentinel.
fn parse<'a>(file: &str, source: &'a str) -> (&'a str, Vec<Line<'a>>) {
    let marker = Syntax::of(file).line_comment;
    let header = problem_text::header(file, source);

    let mut comments_start = header.len();
    let mut line_start = header.len();
    let mut lines = Vec::new();
    for text in source[comments_start..].split_inclusive('\n') {
        let code = without_comment(text, marker);
        if !code.is_empty() {
            let above = &source[comments_start..line_start];
            lines.push(Line { above, text, code });
            comments_start = line_start + text.len();
        }
        line_start += text.len();
    }

    lines.push(Line {
        above: &source[comments_start..],
        text: "",
        code: "",
    });
    (header, lines)
}

/// Strips a line's trailing comment. A comment marker counts only at the start of a word and
/// outside double quotes.
fn without_comment<'a>(line: &'a str, marker: &str) -> &'a str {
    let starts_comment = |at: &usize| {
        let before = &line[..*at];
        before.chars().next_back().is_none_or(char::is_whitespace)
            && before.matches('"').count().is_multiple_of(2)
    };
    let mut found = line.match_indices(marker).map(|(at, _)| at);
    let start = found.find(starts_comment);
    line[..start.unwrap_or(line.len())].trim_end()
}

/// For each line of `base`, returns its index in `other`, or `None` if its code was changed or
/// removed.
fn align(base: &[Line<'_>], other: &[Line<'_>]) -> Vec<Option<usize>> {
    let code = |line: &Line<'_>| format!("{}\n", line.code);
    let before: Vec<String> = base.iter().map(code).collect();
    let after: Vec<String> = other.iter().map(code).collect();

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
    fn floor_division_in_python_is_not_a_comment() {
        let (_, lines) = parse("x.py", "half = size // 2  # rounded down\n");
        assert_eq!(lines[0].code, "half = size // 2");
    }

    #[test]
    fn a_marker_in_a_string_is_not_a_comment() {
        assert_eq!(
            without_comment("f(\"a // b\"); // c\n", "//"),
            "f(\"a // b\");"
        );
    }
}
