//! What the rules are matched against: a failure's text and the learner's code.

use std::cell::OnceCell;

use backlings_base::syntax::{Code, Syntax};
use backlings_base::text::one_line;

use crate::{File, problem_text};

/// How many bytes of a text or a file are searched.
const MAX_SEARCHED: usize = 256 << 10;

/// One compiler error or failure.
pub struct Evidence<'a> {
    pub(super) error: Text,
    pub(super) details: Text,
    pub(super) failing_line: Code,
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
            failing_line: Code::default(),
            is_project,
            env_at_timeout: Vec::new(),
            files,
        }
    }

    /// Adds the line of the learner's code at which the error happened.
    #[must_use]
    pub fn with_failing_line(mut self, code: Code) -> Self {
        self.failing_line = code;
        self
    }

    /// Records that a project's tests ran out of time, and which environment variables they set.
    #[must_use]
    pub fn with_timeout(mut self, variables: Vec<&'a str>) -> Self {
        self.env_at_timeout = variables;
        self
    }

    /// Returns the code in the files with certain names, if there are any.
    pub(super) fn code(&self, is_relevant: impl Fn(&str) -> bool) -> Option<LearnerCode<'a>> {
        let files: Vec<&File> = self
            .files
            .iter()
            .filter(|file| is_relevant(&file.name))
            .collect();
        (!files.is_empty()).then(|| LearnerCode {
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

/// The learner's code, without the statement and the comments. Few rules get as far as reading it, so
/// it is split into lines on demand.
pub(super) struct LearnerCode<'a> {
    files: Vec<&'a File>,
    lines: OnceCell<Vec<Line<'a>>>,
}

pub(super) struct Line<'a> {
    pub(super) file: &'a str,
    pub(super) number: usize,
    pub(super) code: Code,
}

impl<'a> LearnerCode<'a> {
    /// Returns the lines that have one of the phrases as whole names, outside strings.
    pub(super) fn lines_with(&self, phrases: &[String]) -> Vec<&Line<'a>> {
        let has_phrase = |line: &&Line<'a>| phrases.iter().any(|it| line.code.contains(it));
        self.lines().iter().filter(has_phrase).collect()
    }

    /// Returns whether `phrase` appears at all, even in a string or as part of a name.
    pub(super) fn mentions(&self, phrase: &str) -> bool {
        let phrase = phrase.to_lowercase();
        let has_phrase = |line: &Line<'a>| line.code.text().to_lowercase().contains(&phrase);
        self.lines().iter().any(has_phrase)
    }

    fn lines(&self) -> &[Line<'a>] {
        self.lines
            .get_or_init(|| self.files.iter().copied().flat_map(lines_of).collect())
    }
}

fn lines_of(file: &File) -> Vec<Line<'_>> {
    let text = file.text();
    let text = searched_part(&text);
    let statement_lines = problem_text::header(&file.name, text).lines().count();

    (1..)
        .zip(Code::new(Syntax::of(&file.name), text).lines())
        .skip(statement_lines)
        .map(|(number, code)| Line {
            file: &file.name,
            number,
            code,
        })
        .collect()
}
