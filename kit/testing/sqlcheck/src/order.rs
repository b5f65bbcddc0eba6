//! Finds an order that is only right because of how SQLite happens to run a query.
//!
//! Grouping, windows and indexes all sort rows as a side effect, so no data can expose a missing sort
//! key. Instead, the query runs again with one more key, which reverses the rows that are tied.

use std::sync::atomic::{AtomicI64, Ordering};

use learner_files::{Sql, Token};
use rusqlite::Connection;
use rusqlite::functions::FunctionFlags;

use crate::Rows;
use crate::statements::or_fail;
use crate::syntax::{has_clause, top_level};

/// A function that returns a higher number each time.
const COUNTER: &str = "sqlcheck_counter";

pub(crate) fn add_counter(db: &Connection) -> rusqlite::Result<()> {
    let count = AtomicI64::new(0);
    db.create_scalar_function(COUNTER, 0, FunctionFlags::SQLITE_UTF8, move |_| {
        Ok(count.fetch_add(1, Ordering::Relaxed))
    })
}

/// Checks that a statement asks for the order that it relies on. `bind` binds its parameters.
/// Any changes are rolled back, and errors are left to the caller's own run.
///
/// # Panics
/// Panics if a query has no `ORDER BY`, or if the result depends on the order of tied or unsorted rows.
#[track_caller]
pub fn require_order(
    db: &Connection,
    name: &str,
    sql: Sql,
    bind: impl Fn(&mut rusqlite::Statement<'_>) -> rusqlite::Result<()>,
) {
    let fetch = |text: &str, is_reversed: bool| {
        db.pragma_update(None, "reverse_unordered_selects", is_reversed)?;
        let _rolled_back = db.unchecked_transaction()?;
        let mut statement = db.prepare(text)?;
        bind(&mut statement)?;
        Rows::fetch(&mut statement)
    };
    let reversed = match with_ties_reversed(sql) {
        Some(text) => fetch(&text, false),
        None => fetch(sql.text, true),
    };
    let (Ok(usual), Ok(reversed)) = (fetch(sql.text, false), reversed) else {
        return;
    };
    if !has_clause(sql, "INSERT UPDATE DELETE") {
        or_fail(require_clause(name, sql));
    }
    assert!(
        usual.matches(&reversed),
        "{name} depends on an order that it doesn't ask for.\n{}\n{}\n{}",
        usual.labeled("usually:"),
        reversed.labeled("reversed:"),
        explain_ties(sql)
    );
}

pub(crate) fn explain_ties(sql: Sql) -> &'static str {
    let is_constant = |it: &[Token]| it[0].is("ORDER") && it[2].text.starts_with('\'');
    if sql.tokens().windows(3).any(is_constant) {
        "A string in single quotes is a constant, so sorting by it leaves all rows tied."
    } else {
        "A database may return tied rows in any order, so ORDER BY has to break the tie."
    }
}

pub(crate) fn require_clause(name: &str, sql: Sql) -> Result<(), String> {
    if has_clause(sql, "ORDER") {
        return Ok(());
    }
    Err(format!(
        "{name} must return its rows in the stated order, but its outermost SELECT has no ORDER BY.\n\
         Without one, a database may return them in any order, even if GROUP BY, an index, a window \
         or a subquery happens to sort them here."
    ))
}

/// Adds a last key to each `ORDER BY` that decides the order of the result, or which rows are picked.
pub(crate) fn with_ties_reversed(sql: Sql) -> Option<String> {
    let tokens = sql.tokens();
    let clauses = (0..tokens.len()).filter(|at| tokens[*at].is("ORDER"));
    let mut keys = Vec::from_iter(clauses.filter_map(|at| last_key(&tokens, at)));
    keys.sort();
    let mut text = sql.text.to_string();
    for (offset, key) in keys.iter().rev() {
        text.insert_str(*offset, &format!(", {key} DESC "));
    }
    (!keys.is_empty()).then_some(text)
}

/// Returns the key to add to the `ORDER BY` at an index, and its offset.
fn last_key(tokens: &[Token], at: usize) -> Option<(usize, String)> {
    let terms = top_level(&tokens[at..])
        .take_while(|it| !it.1.is("LIMIT ROWS RANGE GROUPS ON RETURNING ;"));
    let end = at + terms.last()?.0 + 1;
    let start = group_start(tokens, at);
    let has = |keywords| top_level(&tokens[start..]).any(|it| it.1.is(keywords));
    let key = if has("UNION EXCEPT INTERSECT") {
        // A compound query can only be sorted by its columns.
        (start == 0).then(|| "1".into())?
    } else {
        let picks_rows =
            has("LIMIT") || is_positional_window(tokens, start) && !is_repeated(tokens, at);
        (start == 0 || picks_rows).then(|| format!("{COUNTER}()"))?
    };
    Some((tokens[end - 1].offset + tokens[end - 1].text.len(), key))
}

/// Returns the index after the `(` that is open at an index, or 0.
fn group_start(tokens: &[Token], at: usize) -> usize {
    let mut depth = 0;
    let open = tokens[..at].iter().rposition(|it| {
        depth += i32::from(it.is(")")) - i32::from(it.is("("));
        depth < 0
    });
    open.map_or(0, |it| it + 1)
}

/// Another key would change the meaning of a function such as `RANK`, which treats tied rows as peers.
fn is_positional_window(tokens: &[Token], start: usize) -> bool {
    matches!(&tokens[..start], [.., _, over, _] if over.is("OVER"))
        && matches!(&tokens[..group_start(tokens, start - 3)], [.., name, _] if name.is("ROW_NUMBER FIRST_VALUE"))
}

/// Windows with the same `ORDER BY` see tied rows in the same order, which a query may rely on.
fn is_repeated(tokens: &[Token], at: usize) -> bool {
    let first_key = |at: usize| {
        let key = top_level(&tokens[at..]).take_while(|it| !it.1.is(", ASC ROWS RANGE GROUPS"));
        Vec::from_iter(key.map(|it| it.1.name()))
    };
    (0..tokens.len())
        .any(|other| other != at && tokens[other].is("ORDER") && first_key(other) == first_key(at))
}
