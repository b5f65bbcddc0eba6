//! Reduces a source file to the part that can affect a verdict.

use backlings_base::syntax::{Syntax, Token, file_type};
use backlings_course::{Course, CourseError, Exercise, Runner};

use super::text;
use crate::sources::rust_source::tokens;

/// What precedes a quoted file name if Rust compiles that file.
const MODULE_PREFIXES: [&str; 2] = ["include!(", "#[path = "];

/// What a Python or Go test contains if it may read a source without naming it.
const SOURCE_READERS: [&str; 5] = [
    "getsource(",
    ".read_text(",
    ".read_bytes(",
    "//go:embed",
    "ReadFile(",
];

/// Removes what one exercise's tests can't observe from its files: Rust's comments and formatting,
/// and the blank lines and whole-line comments of Python and Go.
pub struct Normalizer<'a> {
    exercise: &'a Exercise,
    /// The text of the tests and of the provided code.
    tests: String,
}

impl<'a> Normalizer<'a> {
    pub fn new(course: &Course, exercise: &'a Exercise) -> Result<Self, CourseError> {
        let mut tests = String::new();
        for file in course.original_files(exercise)? {
            let is_answer = exercise.files.contains(&file.name);
            if !is_answer && runner_of(&file.name) == Some(exercise.runner()) {
                tests += &file.text();
            }
        }
        Ok(Self { exercise, tests })
    }

    /// Returns the part of a file that can affect a verdict.
    pub fn code(&self, name: &str, bytes: &[u8]) -> String {
        // A stage's patches are for the learner, unless its tests name one.
        let is_patch = self.exercise.is_stage() && file_type(name) == "diff";
        if is_patch && !self.tests.contains(".diff\"") {
            return String::new();
        }

        let text = text(bytes);
        match runner_of(name) {
            Some(runner) if !self.is_read_as_text(name, runner) => code(runner, text),
            _ => text,
        }
    }

    /// Returns whether the tests may see a source's text, and not only what it does.
    fn is_read_as_text(&self, name: &str, runner: Runner) -> bool {
        let exercise = self.exercise;
        // A project builds its own code, whatever the language of the tests.
        let is_built = runner == exercise.runner() || exercise.edits_project();
        let is_data = exercise.data.iter().any(|data| data == name);
        let reads_any_source = exercise.runner() != Runner::Rust
            && SOURCE_READERS.iter().any(|it| self.tests.contains(it));

        !is_built || is_data || reads_any_source || quotes_as_text(&self.tests, name)
    }
}

fn runner_of(name: &str) -> Option<Runner> {
    match file_type(name) {
        "rs" => Some(Runner::Rust),
        "py" => Some(Runner::Python),
        "go" => Some(Runner::Go),
        _ => None,
    }
}

/// Returns whether `tests` has the file's name in quotes, other than to compile it.
fn quotes_as_text(tests: &str, name: &str) -> bool {
    let is_module = |at: usize| MODULE_PREFIXES.iter().any(|it| tests[..at].ends_with(it));
    let quoted = format!("\"{name}\"");
    tests.match_indices(&quoted).any(|(at, _)| !is_module(at))
}

fn code(runner: Runner, source: String) -> String {
    match runner {
        Runner::Rust => tokens::normalize(&source).unwrap_or(source),
        Runner::Python => without_comment_lines(Syntax::SCRIPT, &source, is_python_directive),
        // Comments hold the C code of cgo, and the expected output of an example.
        Runner::Go if source.contains("\"C\"\n") || source.contains("\nfunc Example") => source,
        Runner::Go => without_comment_lines(Syntax::GO, &source, is_go_directive),
    }
}

/// Removes the lines outside strings that are blank, or have only a comment that isn't a directive.
fn without_comment_lines(syntax: Syntax, source: &str, is_directive: fn(&str) -> bool) -> String {
    let mut code = String::new();
    let mut remaining = source;
    while !remaining.is_empty() {
        let (line, after) = split_line(syntax, remaining);
        remaining = after;

        let content = line.trim();
        let is_comment = syntax.is_comment(content) && !is_directive(content);
        let continues_line = code.ends_with("\\\n");
        if continues_line || !(content.is_empty() || is_comment) {
            code += line;
            code.push('\n');
        }
    }
    code
}

/// Splits `source` at the first line break that is outside a string and a block comment.
fn split_line(syntax: Syntax, source: &str) -> (&str, &str) {
    let mut remaining = source;
    while let Some((token, after)) = syntax.next_token(remaining) {
        if matches!(token, Token::Indent(_)) {
            return (&source[..source.len() - remaining.len()], &remaining[1..]);
        }
        remaining = after;
    }
    (source, "")
}

/// Recognizes a shebang and an encoding declaration.
fn is_python_directive(comment: &str) -> bool {
    comment.starts_with("#!") || comment.contains("coding:") || comment.contains("coding=")
}

/// Recognizes `//go:build`, `//line` and the like, which have no space after the slashes.
fn is_go_directive(comment: &str) -> bool {
    let text = comment.trim_start_matches('/');
    text.starts_with(|it: char| it.is_ascii_lowercase()) || text.starts_with(" +build ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_same(runner: Runner, one: &str, other: &str) -> bool {
        code(runner, one.into()) == code(runner, other.into())
    }

    #[test]
    fn whole_line_comments_and_blank_lines_are_ignored() {
        let python = "# It's a note.\ndef f():\n\n    # \"\"\"\n    return 1\n# End";
        assert!(is_same(Runner::Python, python, "def f():\n    return 1\n"));

        let go = "// It's `f.\nfunc f() {\n\t//\n\tg('\"')\n\n\t// End\n}\n";
        assert!(is_same(Runner::Go, go, "func f() {\n\tg('\"')\n}\n"));
    }

    #[test]
    fn strings_directives_and_trailing_comments_count() {
        for (runner, source) in [
            (Runner::Python, "x = '''\n# A\n'''\n"),
            (Runner::Python, "x = 1  # A\n"),
            (Runner::Python, "#!/bin/A\n"),
            (Runner::Python, "# -*- coding: A -*-\n"),
            (Runner::Go, "var x = `\\`+`\n// A\n`\n"),
            (Runner::Go, "//go:build A\n"),
            (Runner::Go, "// int A;\nimport \"C\"\n"),
            (Runner::Go, "\nfunc Example() {\n// Output: A\n}\n"),
        ] {
            let edited = source.replace('A', "B");
            assert!(!is_same(runner, source, &edited), "{source}");
        }
        assert!(!is_same(Runner::Python, "'''\n\n'''", "'''\n'''"));
        assert!(!is_same(Runner::Python, "if a:\n b\n c", "if a:\n b\nc"));
    }

    #[test]
    fn a_quoted_name_is_read_as_text_unless_it_is_compiled() {
        for (tests, is_text) in [
            ("include_str!(\"a.rs\")", true),
            ("read(\"a.rs\")", true),
            ("include!(\"a.rs\");", false),
            ("#[path = \"a.rs\"]", false),
            ("read(\"data.rs\")", false),
        ] {
            assert_eq!(quotes_as_text(tests, "a.rs"), is_text, "{tests}");
        }
    }
}
