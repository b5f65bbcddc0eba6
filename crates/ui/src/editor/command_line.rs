//! Parses the commands that users configure: their editor, pager and browser.

use std::path::Path;
use std::process::Command;

/// Returns the command that a variable such as `PAGER` names. It may have arguments.
pub fn command(line: &str) -> Command {
    // The path of a program may contain spaces.
    let words = split(line).filter(|_| !Path::new(line).is_file());
    let mut words = words.unwrap_or_default().into_iter();
    let mut command = program(words.next().as_deref().unwrap_or(line));
    command.args(words);
    command
}

/// Returns the command for a program. On Windows, that may be a script, such as `code`, which
/// `Command` doesn't find on its own.
pub(super) fn program(name: &str) -> Command {
    Command::new(which::which(name).unwrap_or_else(|_| name.into()))
}

/// Splits a command into words using shell quoting rules, without any expansion.
pub(super) fn split(command: &str) -> Option<Vec<String>> {
    let mut words = Vec::new();
    let mut word: Option<String> = None;
    let mut quote: Option<char> = None;
    let mut rest = command.chars();
    while let Some(character) = rest.next() {
        match (quote, character) {
            (Some(open), _) if character == open => quote = None,
            // On Windows, a backslash is a path separator.
            (None | Some('"'), '\\') if cfg!(not(windows)) => {
                word.get_or_insert_default().push(rest.next()?)
            }
            (Some(_), _) => word.get_or_insert_default().push(character),
            (None, '"' | '\'') => {
                quote = Some(character);
                word.get_or_insert_default();
            }
            (None, _) if character.is_whitespace() => words.extend(word.take()),
            (None, _) => word.get_or_insert_default().push(character),
        }
    }
    words.extend(word);
    quote.is_none().then_some(words)
}
