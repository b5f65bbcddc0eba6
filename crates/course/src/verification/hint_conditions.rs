//! Decides whether a wrong answer's hint can be true of the learner's code. Two mistakes may fail the
//! same tests with the same messages, so the failures alone don't settle that.
//!
//! The comparison ignores case, whitespace and comments, and required text has to match whole names
//! if it does in the wrong answer. It covers the files that the diff changes and, in a project, all
//! source files. If several wrong answers share a hint, the code only has to meet the conditions of
//! one of them.

use backlings_base::syntax::{Code, Syntax};
use backlings_base::text::{is_word_break, one_line};

use crate::{File, Language, WrongAnswer, problem_text};

impl WrongAnswer {
    /// Returns the key and the text of the header's `if:` and `unless:` lines.
    pub fn conditions(&self) -> impl Iterator<Item = (&str, &str)> {
        let lines = self.head.lines().filter_map(|it| it.split_once(':'));
        lines.filter(|(key, _)| ["if", "unless"].contains(key))
    }

    /// Returns whether `code` is consistent with the hint. It has to meet the header's `if:` and
    /// `unless:` lines. Where the hint quotes code that sets this answer apart from the `solution`,
    /// it also has to agree with this answer.
    pub fn hint_fits(&self, code: &[File], solution: &[File], is_project: bool) -> bool {
        let wrong = self.apply(solution).unwrap_or_default();
        let code = self.relevant_text(code, is_project);
        let solution = self.relevant_text(solution, is_project);
        let wrong = self.relevant_text(&wrong, is_project);

        // Part of a name is only evidence if that is all that the wrong answer has, as in `if: float`.
        let has_mistake = |text: &str| {
            if has_whole_names(&wrong, text) {
                has_whole_names(&code, text)
            } else {
                mentions(&code, text)
            }
        };

        let meets_conditions = self.conditions().all(|(key, text)| match key {
            "if" => has_mistake(text),
            _ => !mentions(&code, text),
        });

        let mut quotes = self.hint.split('`').skip(1).step_by(2);
        meets_conditions
            && quotes.all(
                |quote| match (mentions(&wrong, quote), mentions(&solution, quote)) {
                    (true, false) => has_mistake(quote),
                    (false, true) => !mentions(&code, quote),
                    _ => true,
                },
            )
    }

    /// Joins the code of the files in which the mistake can be.
    fn relevant_text(&self, files: &[File], is_project: bool) -> String {
        let mut text = String::new();
        for file in files {
            // A project's code can be in any file.
            if self.changes(&file.name) || (is_project && Language::of_file(&file.name).is_some()) {
                text += &without_comments(file);
            }
        }
        text
    }
}

/// Returns a file's text without its statement and its comments. Strings stay, because many hints are
/// about the SQL or the script in one.
fn without_comments(file: &File) -> String {
    let text = file.text();
    let text = &text[problem_text::header(&file.name, &text).len()..];

    let syntax = Syntax::of(&file.name);
    let code = Code::new(syntax, text);
    let lines = code.text().lines().filter(|line| syntax.is_code(line));
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// Returns whether `code` has `text`, regardless of case and whitespace.
fn mentions(code: &str, text: &str) -> bool {
    let compact = |text: &str| String::from_iter(text.to_lowercase().split_whitespace());
    compact(code).contains(&compact(text))
}

/// Like [`mentions`], but `text` can't start or end inside a name.
fn has_whole_names(code: &str, text: &str) -> bool {
    let spaced = |text: &str| {
        let mut spaced = String::new();
        for character in text.to_lowercase().chars() {
            if is_word_break(character) {
                spaced.extend([' ', character, ' ']);
            } else {
                spaced.push(character);
            }
        }
        format!(" {} ", one_line(&spaced))
    };
    spaced(code).contains(&spaced(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fits(header: &str, code: &str) -> bool {
        let diff = "--- a/a.sh\n+++ b/a.sh\n@@ -1 +1 @@\n-awk 1 | sort -u\n+awk 1 | uniq\n";
        let answer = WrongAnswer::parse("x", &format!("why: x\n{header}\n{diff}")).unwrap();
        let code = [File::new("a.sh", code), File::new("b.sh", "awk uniq")];
        answer.hint_fits(&code, &[File::new("a.sh", "awk 1 | sort -u\n")], false)
    }

    #[test]
    fn a_hint_neither_blames_absent_code_nor_asks_for_what_is_there() {
        assert!(fits("hint: `uniq` needs sorted input.", "cut -f1 | uniq"));
        assert!(!fits("hint: `uniq` needs sorted input.", "cut -f1"));
        assert!(fits("hint: Add `sort -u`.", "# Try sort -u.\ncut -f1"));
        assert!(!fits("hint: Add `sort -u`.", "cut -f1 | sort  -u"));
        assert!(fits("hint: `/a` appears twice, even with `awk`.", "cut"));
    }

    #[test]
    fn the_header_can_require_code_or_rule_it_out() {
        let header = "hint: x\nif: awk\nunless: sort";
        assert!(fits(header, "AWK 1"));
        assert!(!fits(header, "grep x\n  # not awk"));
        assert!(!fits(header, "awk 1 | sort"));
    }

    #[test]
    fn part_of_a_name_is_only_blamed_if_the_wrong_answer_has_no_more() {
        assert!(!fits("hint: `uniq` needs sorted input.", "unique=1"));
        assert!(!fits("hint: x\nif: awk", "gawk 1"));
        assert!(fits("hint: x\nif: uni", "unique=1"));
    }

    #[test]
    fn a_comment_needs_no_space_after_its_marker() {
        assert!(fits("hint: x\nunless: sort", "uniq\n#sort | uniq"));
    }

    #[test]
    fn a_comment_after_code_is_ignored_too() {
        assert!(fits("hint: x\nunless: sort", "uniq # or sort"));
    }
}
