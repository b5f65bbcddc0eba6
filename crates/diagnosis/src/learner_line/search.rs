//! Searches a file of any format for the line numbers and the values in a message.

use backlings_base::iter::only;
use backlings_base::syntax::Syntax;
use backlings_course::File;
use backlings_judge::markers;

use crate::Frame;

/// No answer is longer, and the limits keep a huge file from slowing down a save.
const MAX_LINES: usize = 5_000;
const MAX_LINE_CHARS: usize = 500;
/// How many of a message's values are looked up.
pub(super) const MAX_TERMS: usize = 16;
/// What follows one of these is a suggestion or a requirement, as opposed to the learner's text.
const ASIDES: [&str; 5] = [" (", "; ", ", but the ", " needs ", " requires "];

/// One of the learner's files.
pub(super) struct Text {
    pub name: String,
    lines: Vec<String>,
}

#[derive(Clone, Copy)]
pub(super) struct Line<'t> {
    pub file: &'t Text,
    pub number: usize,
    pub text: &'t str,
}

impl Text {
    pub fn new(file: &File) -> Self {
        let text = file.text();
        let lines = text.lines().take(MAX_LINES);
        Self {
            name: file.name.clone(),
            lines: lines
                .map(|line| format!("{line:.MAX_LINE_CHARS$}"))
                .collect(),
        }
    }

    pub fn line(&self, number: usize) -> Option<Line<'_>> {
        Some(Line {
            file: self,
            number,
            text: self.lines.get(number.checked_sub(1)?)?,
        })
    }

    pub fn lines(&self) -> impl DoubleEndedIterator<Item = Line<'_>> {
        (1..=self.lines.len()).filter_map(|number| self.line(number))
    }

    /// Returns the lines that aren't blank or comments.
    pub fn code(&self) -> impl DoubleEndedIterator<Item = Line<'_>> {
        let syntax = Syntax::of(&self.name);
        self.lines().filter(move |line| syntax.is_code(line.text))
    }
}

impl Line<'_> {
    pub fn frame(self, dir: &str) -> Frame {
        Frame {
            path: format!("{dir}/{}", self.file.name),
            line: self.number,
            code: self.text.trim().into(),
        }
    }

    /// Returns whether `term` appears in the line, before any comment.
    pub fn has(self, term: &str) -> bool {
        has_term(self.text.split(" # ").next().unwrap_or_default(), term)
    }
}

/// Returns whether `term` appears in `text`, and not just as a part of a longer name.
fn has_term(text: &str, term: &str) -> bool {
    let is_in_name = |it: char| it.is_alphanumeric() || matches!(it, '_' | '-');
    text.match_indices(term).any(|(start, _)| {
        !text[..start].ends_with(is_in_name) && !text[start + term.len()..].starts_with(is_in_name)
    })
}

fn leading_number(text: &str) -> Option<usize> {
    text.split(|it: char| !it.is_ascii_digit())
        .next()?
        .parse()
        .ok()
}

/// Finds a reference such as `queries.sql:3` or `main.tf, line 3`.
pub(super) fn named_line<'t>(message: &str, text: &'t Text) -> Option<Line<'t>> {
    message.match_indices(&text.name).find_map(|(start, name)| {
        if message[..start].ends_with(|it: char| it.is_alphanumeric() || it == '_') {
            return None;
        }
        let rest = &message[start + name.len()..];
        let number = [", line ", ": line ", ":"]
            .iter()
            .find_map(|it| rest.strip_prefix(it))?;
        text.line(leading_number(number)?)
    })
}

/// Finds a parser's `at line 3`. It doesn't say in which file, so only one may have that line.
pub(super) fn syntax_error<'t>(message: &str, texts: &[&'t Text]) -> Option<Line<'t>> {
    let number = leading_number(message.split_once(" at line ")?.1)?;
    only(texts.iter().filter_map(|text| text.line(number)))
}

/// Returns the names and values that an error quotes from the learner's file.
pub(super) fn quoted_terms(error: &str) -> Vec<&str> {
    let mut rest = without_suggestion(error);
    let mut terms = Vec::new();
    while let Some(start) = rest.find(['`', '"'])
        && let Some((term, after)) = rest[start + 1..].split_once(&rest[start..=start])
        && terms.len() < MAX_TERMS
    {
        if term.contains(char::is_alphanumeric) {
            terms.push(term);
        }
        rest = after;
    }
    terms
}

/// Returns the unquoted words that can't be English, such as paths, addresses and references.
pub(super) fn bare_terms(error: &str) -> Vec<&str> {
    let words = without_suggestion(error).split_whitespace();
    words
        .map(|word| word.trim_end_matches([',', ';', ':', '.']))
        .filter(|word| word.len() > 1 && word.contains(['/', '.', ':']))
        .take(MAX_TERMS)
        .collect()
}

fn without_suggestion(error: &str) -> &str {
    let end = ASIDES.iter().filter_map(|it| error.find(it)).min();
    &error[..end.unwrap_or(error.len())]
}

/// Finds the value that a message's last complaint is about, if only one line has it.
pub(super) fn offending_value<'t>(message: &str, texts: &[&'t Text]) -> Option<Line<'t>> {
    // Indented lines list events, most of which are fine.
    let is_complaint = |line: &&str| !line.starts_with(' ') || line.to_lowercase().contains("fail");
    let complaint = message.lines().rfind(is_complaint)?;

    // An expected value says nothing about where the mistake is, but an address that was used does.
    let (scenario, actual) = match complaint.split_once(markers::INLINE_EXPECTED) {
        Some((scenario, rest)) => {
            let (_, actual) = rest.split_once(markers::INLINE_ACTUAL).unwrap_or_default();
            (scenario, actual)
        }
        None => ("", complaint),
    };
    let has_port = |term: &&str| {
        term.rsplit_once(':')
            .is_some_and(|it| it.1.parse::<u16>().is_ok())
    };
    let addresses = bare_terms(scenario).into_iter().filter(has_port);

    let mut terms = quoted_terms(actual)
        .into_iter()
        .rev()
        .chain(bare_terms(actual))
        .chain(addresses);
    terms.find_map(|term| {
        let lines = texts.iter().flat_map(|text| text.code());
        only(lines.filter(|line| line.has(term)))
    })
}
