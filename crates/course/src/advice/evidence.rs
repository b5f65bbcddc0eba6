//! What the rules are matched against: a failure's text and the learner's code.

use std::cell::OnceCell;

use backlings_base::encoding::without_bom;
use backlings_base::syntax::Syntax;
use backlings_base::text::one_line;

use crate::{File, problem_text};

/// How many bytes of a text or a file are searched.
const MAX_SEARCHED: usize = 256 << 10;

/// One compiler error or failure.
pub struct Evidence<'a> {
    pub(super) error: Text,
    pub(super) details: Text,
    pub(super) failing_line: Text,
    pub(super) is_project: bool,
    /// The names of the variables that the project's tests set, if they ran out of time.
    pub(super) env_at_timeout: Vec<&'a str>,
    files: &'a [File],
}

impl<'a> Evidence<'a> {
    /// `error` says what went wrong, and `details` has everything else, such as a log. Neither may
    /// have colors.
    pub fn new(error: &str, details: &str, files: &'a [File], is_project: bool) -> Self {
        Self {
            error: Text::new(error),
            details: Text::new(&format!("{error}\n{details}")),
            failing_line: Text::new(""),
            is_project,
            env_at_timeout: Vec::new(),
            files,
        }
    }

    /// Adds the line of the learner's code at which the error happened.
    #[must_use]
    pub fn with_failing_line(mut self, code: &str) -> Self {
        self.failing_line = Text::new(code);
        self
    }

    /// Records that a project's tests ran out of time, and which environment variables they set.
    #[must_use]
    pub fn with_timeout(mut self, variables: Vec<&'a str>) -> Self {
        self.env_at_timeout = variables;
        self
    }

    /// Returns the code in the files with certain names, if there are any.
    pub(super) fn code(&self, is_relevant: impl Fn(&str) -> bool) -> Option<Code<'a>> {
        let files: Vec<&File> = self
            .files
            .iter()
            .filter(|file| is_relevant(&file.name))
            .collect();
        (!files.is_empty()).then(|| Code {
            files,
            lines: OnceCell::new(),
        })
    }
}

/// Text in which to search for phrases, regardless of case and line breaks.
pub(super) struct Text(String);

impl Text {
    fn new(text: &str) -> Self {
        Self(one_line(&searched_part(text).to_lowercase()))
    }

    /// Returns whether the text contains `phrase`, in which `...` stands for anything.
    pub(super) fn mentions(&self, phrase: &str) -> bool {
        phrase
            .to_lowercase()
            .split("...")
            .try_fold(self.0.as_str(), |rest, part| Some(rest.split_once(part)?.1))
            .is_some()
    }
}

/// Returns whether `text` contains `phrase`, in the way that a rule's phrases are matched.
pub fn mentions(text: &str, phrase: &str) -> bool {
    Text::new(text).mentions(&one_line(phrase))
}

fn searched_part(text: &str) -> &str {
    &text[..text.floor_char_boundary(MAX_SEARCHED)]
}

/// The learner's code, without the statement and the line comments. Few rules get as far as reading
/// it, so it is split into lines on demand.
pub(super) struct Code<'a> {
    files: Vec<&'a File>,
    lines: OnceCell<Vec<Line<'a>>>,
}

pub(super) struct Line<'a> {
    pub(super) file: &'a str,
    pub(super) number: usize,
    /// The text without its indentation.
    pub(super) text: &'a str,
    lowercase: String,
}

impl<'a> Code<'a> {
    /// Returns the lines that contain one of the phrases, regardless of case.
    pub(super) fn lines_with(&self, phrases: &[String]) -> Vec<&Line<'a>> {
        if phrases.is_empty() {
            return Vec::new();
        }

        let phrases: Vec<String> = phrases.iter().map(|it| it.to_lowercase()).collect();
        self.lines
            .get_or_init(|| self.files.iter().copied().flat_map(lines_of).collect())
            .iter()
            .filter(|line| phrases.iter().any(|it| line.lowercase.contains(it)))
            .collect()
    }
}

fn lines_of(file: &File) -> Vec<Line<'_>> {
    let text = str::from_utf8(&file.bytes).unwrap_or_default();
    let text = searched_part(without_bom(text));
    let statement_lines = problem_text::header(&file.name, text).lines().count();
    let syntax = Syntax::of(&file.name);

    (1..)
        .zip(text.lines().map(str::trim))
        .skip(statement_lines)
        .filter(|(_, text)| syntax.is_code(text))
        .map(|(number, text)| (number, syntax.without_trailing_comment(text)))
        .map(|(number, text)| Line {
            file: &file.name,
            number,
            text,
            lowercase: text.to_lowercase(),
        })
        .collect()
}
