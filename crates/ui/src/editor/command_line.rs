//! Parses the commands that users configure: their editor, pager and browser.

use std::path::Path;
use std::process::Command;

/// Returns the command that a variable such as `PAGER` names. It may have arguments.
pub fn command(line: &str) -> Command {
    // The path of a program may contain spaces.
    let words = if Path::new(line).is_file() {
        None
    } else {
        split(line)
    };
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
    // On Windows, a backslash is a path separator. NUL stands in for it, since no command has one.
    let backslash = if cfg!(windows) { "\0" } else { "\\" };
    let words = shell_words::split(&command.replace('\\', backslash)).ok()?;
    Some(words.iter().map(|word| word.replace('\0', "\\")).collect())
}
