//! Decides whether a wrong answer's hint can be true of the learner's code. Two mistakes may fail the
//! same tests with the same messages, so the failures alone don't settle that.

use backlings_base::encoding::without_bom;
use backlings_base::syntax::Syntax;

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

        for (key, text) in self.conditions() {
            let is_required = key == "if";
            if code.contains(&normalize(text)) != is_required {
                return false;
            }
        }

        let mut quotes = self.hint.split('`').skip(1).step_by(2).map(normalize);
        quotes.all(|quote| {
            let is_in_wrong = wrong.contains(&quote);
            let is_distinctive = is_in_wrong != solution.contains(&quote);
            !is_distinctive || is_in_wrong == code.contains(&quote)
        })
    }

    /// Joins the normalized code of the files in which the mistake can be.
    fn relevant_text(&self, files: &[File], is_project: bool) -> String {
        let mut text = String::new();
        for file in files {
            // A project's code can be in any file.
            if self.changes(&file.name) || (is_project && Language::of_file(&file.name).is_some()) {
                text += &normalize(&without_comments(file));
            }
        }
        text
    }
}

/// Returns a file's text without its statement and its line comments.
fn without_comments(file: &File) -> String {
    let text = file.text();
    let text = without_bom(&text);
    let lines = text[problem_text::header(&file.name, text).len()..].lines();

    let syntax = Syntax::of(&file.name);
    lines
        .filter(|line| syntax.is_code(line))
        .map(|line| syntax.without_trailing_comment(line))
        .collect()
}

fn normalize(code: &str) -> String {
    code.to_lowercase().split_whitespace().collect()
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
    fn a_comment_needs_no_space_after_its_marker() {
        assert!(fits("hint: x\nunless: sort", "uniq\n#sort | uniq"));
    }

    #[test]
    fn a_comment_after_code_is_ignored_too() {
        assert!(fits("hint: x\nunless: sort", "uniq # or sort"));
    }
}
