//! Explains an error about an unknown table or column, with the names that do exist.

use learner_files::{Sql, Token};
use rusqlite::Connection;

use crate::data::Tables;

pub(crate) fn unknown(db: &Connection, sql: Sql, message: &str) -> Option<String> {
    let tokens = sql.tokens();
    let tables = Tables::of(db, |it| !it.starts_with("sqlite_")).ok()?.0;
    if message.starts_with("no such table: ") && !tables.is_empty() {
        let names = Vec::from_iter(tables.into_iter().map(|it| it.name));
        return Some(format!("The tables are {}.", names.join(", ")));
    }
    let name = message
        .strip_prefix("no such column: ")
        .filter(|it| it.is_ascii())?;
    if let Some((table, _)) = name.split_once('.')
        && let Some(alias) = alias_of(&tokens, table)
    {
        return Some(format!(
            "`{table}` has the alias `{alias}`, which replaces its name in the query."
        ));
    }
    if tokens.windows(2).any(|it| it[0].is("AS") && it[1].is(name)) {
        return Some(format!(
            "The alias `{name}` isn't visible here. Repeat its expression, or select it from a subquery or a CTE."
        ));
    }
    let used = tables
        .iter()
        .filter(|table| tokens.iter().any(|it| it.name() == table.name));
    let mut lines = Vec::from_iter(
        used.map(|it| format!("{} has the columns {}.", it.name, it.columns.join(", "))),
    );
    if tokens
        .windows(2)
        .any(|it| it[0].is("= > LIKE THEN ELSE") && it[1].is(name))
    {
        lines.push(format!(
            "If you mean a string, write it in single quotes: '{name}'."
        ));
    }
    (!lines.is_empty()).then(|| lines.join("\n"))
}

fn alias_of(tokens: &[Token], table: &str) -> Option<&'static str> {
    let at = tokens
        .windows(2)
        .position(|it| it[0].is("FROM JOIN") && it[1].is(table))?;
    match &tokens[at + 2..] {
        [keyword, alias, ..] if keyword.is("AS") => Some(alias.text),
        // A longer word may be a keyword.
        [alias, ..] if matches!(alias.text.as_bytes(), [it] if it.is_ascii_alphabetic()) => {
            Some(alias.text)
        }
        _ => None,
    }
}
