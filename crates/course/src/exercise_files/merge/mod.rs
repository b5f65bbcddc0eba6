//! Three-way merges of a file that both the learner and a newer course have changed.
//!
//! `base` is the file as backlings last wrote it. Wherever the two sides conflict, the learner's
//! side wins.

use std::ops::Range;

use backlings_base::syntax::{Syntax, Token, file_type};

use crate::problem_text;
use crate::project::patch::align;

/// An exercise file after a merge.
pub struct Merged {
    pub bytes: Vec<u8>,
    /// Whether the new stub has code changes that were not applied.
    pub skipped_code: bool,
}

/// Updates an exercise file with the new problem statement and the new wording of comments and
/// `todo!` messages.
///
/// Once the learner has edited any code, none of the stub's code changes are applied. Even a change
/// that merges cleanly can break a working solution, for example a new trait bound, or an import
/// that the learner has added elsewhere.
///
/// Returns `None` if the file is not UTF-8, or if it has no known comment syntax and the two sides
/// conflict.
pub fn merge_exercise(name: &str, base: &[u8], learner: &[u8], new: &[u8]) -> Option<Merged> {
    let base = Text::new(base)?;
    let learner = Text::new(learner)?;
    let new = Text::new(new)?;

    let (text, skipped_code) = if problem_text::docstring(name, &base.lf).is_some() {
        merge_docstring(name, &base.lf, &learner.lf, &new.lf)
    } else if let Some(syntax) = StubSyntax::of(name) {
        merge_comments(syntax, &base.lf, &learner.lf, &new.lf)
    } else {
        (diffy::merge(&base.lf, &learner.lf, &new.lf).ok()?, false)
    };

    Some(Merged {
        bytes: learner.encode(&text).into_bytes(),
        skipped_code,
    })
}

/// Merges a Python file whose statement is a docstring. Also returns whether code changes were skipped.
fn merge_docstring(name: &str, base: &str, learner: &str, new: &str) -> (String, bool) {
    let old_statement = problem_text::header(name, base);
    let new_statement = problem_text::header(name, new);
    let old_body = &base[old_statement.len()..];
    let new_body = &new[new_statement.len()..];
    let skipped_code = python_code(old_body).ne(python_code(new_body));

    // The new statement may leave details to docstrings that the learner's file won't get.
    let mut docstrings = new_body.split("\"\"\"").skip(1).step_by(2);
    if docstrings.any(|docstring| !base.contains(docstring)) {
        return (learner.to_string(), skipped_code);
    }

    // The learner may have pasted an answer over the statement, or edited it.
    (
        learner.replacen(old_statement, new_statement, 1),
        skipped_code,
    )
}

/// Merges a file whose statement is a comment. Also returns whether code changes were skipped.
fn merge_comments(syntax: StubSyntax, base: &str, learner: &str, new: &str) -> (String, bool) {
    let (old_statement, old_body) = syntax.split_statement(base);
    let (new_statement, new_body) = syntax.split_statement(new);
    let (header, body) = syntax.update_statement(learner, old_statement, new_statement);

    let old_code = syntax.code(old_body);
    let is_code_unedited = syntax.code(&format!("{header}{body}")) == old_code;
    if is_code_unedited && let Ok(merged) = diffy::merge(old_body, &body, new_body) {
        return (header + &merged, false);
    }

    let body = replace_blocks(&body, &syntax.reworded_comments(old_body, new_body));
    let body = reword_todos(syntax, &body, old_body, new_body);
    let skipped_code = syntax.code(new_body) != old_code;
    (header + &body, skipped_code)
}

/// Returns the lines of a Python stub that an answer has to match, which excludes the imports.
fn python_code(stub: &str) -> impl Iterator<Item = &str> {
    let is_header = |line: &&str| {
        line.is_empty()
            || ["#", "import ", "from "]
                .iter()
                .any(|it| line.starts_with(it))
    };
    stub.lines().skip_while(is_header)
}

/// Merges a configuration file, applying each change whose lines the learner hasn't edited.
pub fn merge_config(base: &[u8], learner: &[u8], new: &[u8]) -> Option<String> {
    let base = Text::new(base)?;
    let learner = Text::new(learner)?;
    let new = Text::new(new)?;

    let old_lines = lines(&base.lf);
    let new_lines = lines(&new.lf);
    let mut common_lines = align(&old_lines, &new_lines);
    // This ends the last hunk.
    common_lines.push((old_lines.len(), new_lines.len()));

    // Each hunk lies between two common lines. The leading newline anchors it to the start of a line.
    let mut merged = format!("\n{}", learner.lf);
    let mut old_start = 0;
    let mut new_start = 0;
    for (old_end, new_end) in common_lines {
        // An insertion has no text to search for, so it includes the line above it.
        let is_insertion = old_start == old_end;
        if is_insertion && old_start > 0 {
            old_start -= 1;
            new_start -= 1;
        }
        let old_hunk = format!("\n{}", old_lines[old_start..old_end].concat());
        let new_hunk = format!("\n{}", new_lines[new_start..new_end].concat());

        let is_applied = new_hunk != "\n" && merged.contains(&new_hunk);
        if old_hunk != "\n" && !is_applied {
            merged = merged.replacen(&old_hunk, &new_hunk, 1);
        }

        old_start = old_end + 1;
        new_start = new_end + 1;
    }

    Some(learner.encode(&merged[1..]))
}

/// Converts `new` to the line endings and byte order mark of the learner's file.
pub fn encode_like(learner: &[u8], new: Vec<u8>) -> Vec<u8> {
    match (Text::new(learner), Text::new(&new)) {
        (Some(learner), Some(text)) => learner.encode(&text.lf).into_bytes(),
        _ => new,
    }
}

const BOM: &str = "\u{feff}";

/// A text file normalized to LF line endings without a byte order mark, plus its original format.
struct Text {
    lf: String,
    bom: bool,
    crlf: bool,
}

impl Text {
    fn new(bytes: &[u8]) -> Option<Self> {
        let text = str::from_utf8(bytes).ok()?;
        Some(Self {
            lf: text.trim_start_matches(BOM).replace("\r\n", "\n"),
            bom: text.starts_with(BOM),
            crlf: text.matches("\r\n").count() * 2 > text.matches('\n').count(),
        })
    }

    /// Converts `text` to this file's line endings and byte order mark.
    fn encode(&self, text: &str) -> String {
        let bom = if self.bom { BOM } else { "" };
        let newline = if self.crlf { "\r\n" } else { "\n" };
        format!("{bom}{}", text.replace('\n', newline))
    }
}

/// The file types whose comments are merged apart from their code.
const COMMENTED_TYPES: [&str; 14] = [
    "rs",
    "proto",
    "go",
    "sql",
    "py",
    "yaml",
    "yml",
    "toml",
    "tf",
    "tfvars",
    "graphql",
    "sh",
    "Dockerfile",
    "dockerignore",
];

/// How a stub writes its comments and its steps.
#[derive(Clone, Copy)]
struct StubSyntax {
    language: Syntax,
    /// The call that marks a step, and how its message must start.
    step: (&'static str, &'static str),
}

impl StubSyntax {
    fn of(name: &str) -> Option<Self> {
        let step = match file_type(name) {
            "go" => ("panic(", "step "),
            _ => ("todo!(", ""),
        };
        let language = Syntax::of(name);
        COMMENTED_TYPES
            .contains(&file_type(name))
            .then_some(Self { language, step })
    }

    fn is_comment(self, line: &str) -> bool {
        self.language.is_comment(line)
    }

    /// Splits a stub into its problem statement, which is the leading comment, and the rest.
    fn split_statement(self, stub: &str) -> (&str, &str) {
        let marker = self.language.line_comment;
        let statement = stub
            .split_inclusive('\n')
            .take_while(|line| line.starts_with(marker) && !line.starts_with("///"));
        stub.split_at(statement.map(str::len).sum())
    }

    /// Splits the learner's file at the end of the problem statement, and replaces the statement if
    /// it has changed.
    fn update_statement(self, text: &str, old: &str, new: &str) -> (String, String) {
        // An interrupted update may have replaced it already. A shorter new statement can also be part of
        // the old one.
        let has_old_statement = old.len() > new.len() && text.contains(old);
        if !has_old_statement && let Some((above, body)) = text.split_once(new) {
            return (format!("{above}{new}"), body.into());
        }
        if old == new {
            return (String::new(), text.into());
        }

        let (above, body) = self.remove_statement(text, old);
        // If the learner had deleted the statement, a blank line must separate it from what
        // follows.
        let was_deleted = above.len() + body.len() == text.len();
        let gap = if was_deleted && !body.starts_with('\n') {
            "\n"
        } else {
            ""
        };
        (format!("{above}{new}"), format!("{gap}{body}"))
    }

    /// Returns the text above the statement and the text below it. Any lines that the learner has
    /// added or edited within the statement go at the start of the text below it.
    fn remove_statement(self, text: &str, statement: &str) -> (String, String) {
        let file_lines = lines(text);
        let statement_lines = lines(statement);
        let has_words = |line: &str| line.contains(char::is_alphanumeric);
        let find_in = |candidates: &[&str], line: &str| {
            candidates
                .iter()
                .position(|it| it.trim_end() == line.trim_end())
        };

        let start = file_lines
            .iter()
            .position(|line| has_words(line) && find_in(&statement_lines, line).is_some());
        let Some(start) = start else {
            // The learner has deleted the statement, which belongs right after any directives.
            let directives = file_lines
                .iter()
                .take_while(|line| is_directive(line))
                .count();
            return (
                file_lines[..directives].concat(),
                file_lines[directives..].concat(),
            );
        };

        let comment_block = file_lines[start..]
            .iter()
            .take_while(|line| self.is_comment(line) || line.trim().is_empty());
        let end = start + comment_block.count();

        let mut learners_lines = String::new();
        let mut unmatched_lines = statement_lines.as_slice();
        for line in &file_lines[start..end] {
            match find_in(unmatched_lines, line) {
                Some(index) if has_words(line) => unmatched_lines = &unmatched_lines[index + 1..],
                // An empty line matches in many places, so it doesn't advance the search.
                Some(_) => {}
                None => learners_lines.push_str(line),
            }
        }
        (
            file_lines[..start].concat(),
            learners_lines + &file_lines[end..].concat(),
        )
    }

    /// Strips comments, whitespace and `todo!` messages, so that only the code is compared.
    fn code(self, text: &str) -> String {
        let mut text = text.to_string();
        for message in todo_messages(self, &text).into_iter().rev() {
            text.replace_range(message, "");
        }

        let trailing = format!(" {} ", self.language.line_comment);
        let code = text.lines().filter(|line| !self.is_comment(line));
        code.flat_map(|line| line.split(&trailing).next())
            .flat_map(str::split_whitespace)
            .collect()
    }

    /// Pairs each comment block of the old stub with the one at the same place in the new stub.
    fn reworded_comments(self, old: &str, new: &str) -> Vec<(String, String)> {
        let old = self.outline(old);
        let new = self.outline(new);
        let keys = |outline: &[(String, String)]| -> Vec<String> {
            outline.iter().map(|(key, _)| key.clone()).collect()
        };
        align(&keys(&old), &keys(&new))
            .into_iter()
            .map(|(one, two)| (old[one].1.clone(), new[two].1.clone()))
            .filter(|(block, _)| self.is_comment(block))
            .collect()
    }

    /// Splits a stub into lines of code and comment blocks, each with a key that rewording does not
    /// change. A block's key is its marker and its subject, so a plain comment is never paired with a
    /// doc comment, and an item never gets the comment of another.
    fn outline(self, text: &str) -> Vec<(String, String)> {
        let lines = lines(text);
        let is_same_block =
            |one: &&str, two: &&str| self.is_comment(one) && marker(one) == marker(two);
        let blocks = Vec::from_iter(lines.chunk_by(is_same_block));

        let mut outline = Vec::new();
        for (index, block) in blocks.iter().enumerate() {
            let key = if self.is_comment(block[0]) {
                let line_below = blocks.get(index + 1).map_or("", |next| next[0]);
                format!("{} {}\n", marker(block[0]), self.subject(line_below))
            } else {
                self.code(block[0]) + "\n"
            };
            outline.push((key, block.concat()));
        }
        outline
    }

    /// Returns a line's code up to its first punctuation, which for an item includes its name.
    fn subject(self, line: &str) -> String {
        let is_in_name = |character: &char| character.is_alphanumeric() || *character == '_';
        self.code(line).chars().take_while(is_in_name).collect()
    }
}

/// Returns the indentation and the first word of a line, such as `4///`.
fn marker(line: &str) -> String {
    let indent = line.len() - line.trim_start().len();
    let word = line.split_whitespace().next().unwrap_or_default();
    format!("{indent}{word}")
}

/// Returns whether a line must stay at the top of its file: a shebang or a Dockerfile parser
/// directive.
fn is_directive(line: &str) -> bool {
    let setting = line.strip_prefix('#').and_then(|rest| rest.split_once('='));
    line.starts_with("#!/")
        || setting.is_some_and(|(name, _)| ["syntax", "escape", "check"].contains(&name.trim()))
}

fn lines(text: &str) -> Vec<&str> {
    text.split_inclusive('\n').collect()
}

/// Replaces whole lines, preferring the longest block that matches. A block with two different
/// replacements is left unchanged.
fn replace_blocks(mut text: &str, blocks: &[(String, String)]) -> String {
    let is_unambiguous = |old: &str, new: &str| {
        blocks
            .iter()
            .all(|(other_old, other_new)| other_old != old || other_new == new)
    };

    let mut output = String::new();
    while let Some(line) = text.split_inclusive('\n').next() {
        let longest_match = blocks
            .iter()
            .filter(|(old, _)| text.starts_with(old))
            .max_by_key(|(old, _)| old.len());
        let (old, new) = match longest_match {
            Some((old, new)) if is_unambiguous(old, new) => (old.as_str(), new.as_str()),
            _ => (line, line),
        };

        output.push_str(new);
        text = &text[old.len()..];
    }
    output
}

/// Rewords the `todo!` messages that the learner hasn't changed.
fn reword_todos(syntax: StubSyntax, text: &str, old: &str, new: &str) -> String {
    let old_messages = todo_texts(syntax, old);
    let new_messages = todo_texts(syntax, new);
    let mut text = text.to_string();
    // The messages are paired by their position.
    if old_messages.len() != new_messages.len() {
        return text;
    }

    // Going backward keeps the remaining ranges valid.
    for range in todo_messages(syntax, &text).into_iter().rev() {
        let message = &text[range.clone()];
        let Some(index) = old_messages.iter().position(|it| *it == message) else {
            continue;
        };

        // A placeholder could name a variable that the learner has renamed.
        let new_message = new_messages[index];
        let has_placeholder = message.contains('{') || new_message.contains('{');
        if !has_placeholder {
            text.replace_range(range, new_message);
        }
    }
    text
}

fn todo_texts(syntax: StubSyntax, text: &str) -> Vec<&str> {
    todo_messages(syntax, text)
        .into_iter()
        .map(|range| &text[range])
        .collect()
}

/// Returns the byte range of the message of each `todo!` or Go step, without its quotes.
fn todo_messages(syntax: StubSyntax, text: &str) -> Vec<Range<usize>> {
    let (call, prefix) = syntax.step;
    let mut messages = Vec::new();
    let mut offset = 0;

    while let Some((_, arguments)) = text[offset..].split_once(call) {
        offset = text.len() - arguments.len();
        if let Some((Token::Quoted(_, message), after)) =
            Syntax::RUST.next_token(arguments.trim_start())
            && message.starts_with(prefix)
        {
            offset = text.len() - after.len() - "\"".len();
            messages.push(offset - message.len()..offset);
        }
    }
    messages
}

#[cfg(test)]
mod tests;
