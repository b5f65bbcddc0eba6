//! Finds a line in a file of named SQL queries.

use super::search::{Line, Text};

const HEADING: &str = "-- name: ";
/// SQLite's errors that end in a name and may have no position.
const NAME_ERRORS: [&str; 3] = [
    "no such column: ",
    "no such table: ",
    "ambiguous column name: ",
];

/// Finds the start of the query whose name a message begins with.
pub(super) fn named_query<'t>(message: &str, text: &'t Text) -> Option<Line<'t>> {
    let name = message.split([' ', ':', '(']).next()?;
    let heading = text
        .lines()
        .find(|line| line.text.trim().strip_prefix(HEADING) == Some(name))?;
    text.code().find(|line| line.number > heading.number)
}

/// Finds the name that SQLite rejects in the statement that begins on `start`.
pub(super) fn rejected_name<'t>(message: &str, start: Line<'t>) -> Option<Line<'t>> {
    let (_, rest) = NAME_ERRORS.iter().find_map(|it| message.split_once(it))?;
    let name = rest.lines().next()?;

    let mut lines = start.file.code().skip_while(|it| it.number < start.number);
    let last = lines.find(|line| line.has(name) || line.text.contains(';'))?;
    last.has(name).then_some(last)
}
