//! Splits a script into commands and words. This is only good enough for advice.

use std::mem;

/// A simple command, such as one stage of a pipeline.
#[derive(Default)]
pub(crate) struct Command {
    pub line: usize,
    /// The words as they were written, including their quotes.
    pub words: Vec<String>,
}

impl Command {
    /// Returns whether one of the words is among the space-separated `names`.
    pub fn has(&self, names: &str) -> bool {
        names
            .split(' ')
            .any(|name| self.words.iter().any(|it| it == name))
    }
}

/// Returns the commands up to the first here-document. An unquoted `$(` starts a new command.
pub(crate) fn commands(script: &str) -> Vec<Command> {
    let (mut commands, mut command, mut word) = (Vec::new(), Command::default(), String::new());
    let code = script.split("<<").next().unwrap_or_default().to_string() + "\n";
    let (mut line, mut quote, mut characters) = (1, None, code.chars().peekable());
    while let Some(character) = characters.next() {
        if command.words.is_empty() && word.is_empty() {
            command.line = line;
        }
        line += usize::from(character == '\n');
        match (quote, character) {
            (None | Some('"'), '\\') => match characters.next() {
                Some('\n') => line += 1,
                escaped => word.extend(['\\'].into_iter().chain(escaped)),
            },
            (None, '#') if word.is_empty() => {
                while characters.next_if(|it| *it != '\n').is_some() {}
            }
            (None, ' ' | '\t' | '\n' | ';' | '|' | '&' | '(' | ')' | '`') => {
                if !word.is_empty() {
                    command.words.push(mem::take(&mut word));
                }
                if !matches!(character, ' ' | '\t') && !command.words.is_empty() {
                    commands.push(mem::take(&mut command));
                }
            }
            _ => {
                word.push(character);
                if quote == Some(character) {
                    quote = None;
                } else if matches!(character, '\'' | '"') {
                    quote = quote.or(Some(character));
                }
            }
        }
    }
    commands
}

/// Removes the lines that are comments, such as the statement.
pub(crate) fn without_comments(script: &str) -> String {
    let lines = script.split_inclusive('\n');
    lines
        .filter(|it| !it.trim_start().starts_with('#'))
        .collect()
}

/// Returns whether `code` has the whole name of a file or a program.
pub(crate) fn mentions(code: &str, name: &str) -> bool {
    let continues = |it: char| it.is_alphanumeric() || "_.".contains(it);
    code.match_indices(name).any(|(at, _)| {
        !code[..at].ends_with(continues) && !code[at + name.len()..].starts_with(continues)
    })
}
