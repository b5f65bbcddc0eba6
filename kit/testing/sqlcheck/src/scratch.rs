//! Shows the rows of the learner's scratch queries next to the verdict.

use std::sync::Once;

use learner_files::{Queries, SCRATCH, Sql, note, note_table};
use rusqlite::Connection;

use crate::statements::{explain, prepare, run};
use crate::syntax::starts_with;
use crate::{Rows, open, script};

const MAX_ROWS: usize = 20;
/// A verdict has room for eight notes.
const MAX_RESULTS: usize = 5;

/// Shows the results of the scratch queries in `files`, once per process. They get their own
/// database, which is created by `setup`, the [`script`] in the first file, and then `rows`.
#[track_caller]
pub fn show_scratch(setup: &str, files: &[&'static str], rows: &str) {
    static SHOWN: Once = Once::new();
    if SHOWN.is_completed() {
        return;
    }
    let mut scratch = Vec::new();
    for file in files {
        scratch.extend(statements(&Queries::parse(Sql::new(
            file,
            learner_files::read(file),
        ))));
    }
    let script = script(files[0]);
    SHOWN.call_once(|| {
        if scratch.is_empty() {
            return;
        }
        let db = open(setup);
        let mut changes = script
            .statements()
            .into_iter()
            .filter(|it| !starts_with(*it, "SELECT"));
        if let Some(error) = changes.find_map(|sql| run(&db, sql).err()) {
            return note(&format!(
                "The scratch query didn't run because of {}",
                one_line(&error)
            ));
        }
        if let Err(error) = db.execute_batch(rows) {
            note(&format!(
                "The scratch query's sample rows were rejected: {error}"
            ));
        }
        show(&db, &scratch);
    });
}

pub(crate) fn statements(queries: &Queries) -> Vec<Sql> {
    queries
        .all(SCRATCH)
        .flat_map(|it| it.statements())
        .collect()
}

/// Runs the statements in order. An error is only a note, so it never affects the verdict.
pub(crate) fn show(db: &Connection, statements: &[Sql]) {
    let mut shown = 0;
    for &sql in statements {
        let title = format!("Scratch query at {}", sql.location(0));
        if shown == MAX_RESULTS {
            return note(&format!(
                "{title}: not run, because only {MAX_RESULTS} results are shown."
            ));
        }
        let before = db.total_changes();
        match preview(db, sql) {
            Err(error) => note(&format!("Scratch query at {}", one_line(&error))),
            Ok(rows) if rows.columns.is_empty() && Some(&sql) != statements.last() => continue,
            Ok(rows) if rows.columns.is_empty() => {
                let changed = count((db.total_changes() - before) as usize);
                note(&format!(
                    "{title}: changed {changed} in a copy of the database, which the tests don't see."
                ));
            }
            Ok(rows) if rows.values.len() > MAX_ROWS => {
                note_table(
                    &format!("{title}: the first {MAX_ROWS} rows"),
                    &rows.cells()[..=MAX_ROWS],
                );
            }
            Ok(rows) => note_table(
                &format!("{title}: {}", count(rows.values.len())),
                &rows.cells(),
            ),
        }
        shown += 1;
    }
}

fn preview(db: &Connection, sql: Sql) -> Result<Rows, String> {
    /// The value of `is_explain` for `EXPLAIN QUERY PLAN`.
    const QUERY_PLAN: i32 = 2;
    let mut statement = prepare(db, sql)?;
    if let Some(name) = statement
        .parameter_name(1)
        .filter(|_| statement.is_explain() == 0)
    {
        return Err(format!(
            "{}: replace the parameter {name} with a value.",
            sql.location(0)
        ));
    }
    let rows = Rows::first(&mut statement, MAX_ROWS + 1).map_err(|error| explain(sql, &error))?;
    Ok(if statement.is_explain() == QUERY_PLAN {
        rows.project(|it| it == "detail")
    } else {
        rows
    })
}

/// A note is a single paragraph, so it leaves out the indented line of SQL.
fn one_line(error: &str) -> String {
    let mut lines = error.lines().filter(|it| !it.starts_with(' '));
    let first = lines.next().unwrap_or_default();
    lines.fold(first.into(), |text, line| {
        format!("{}. {line}", text.trim_end_matches('.'))
    })
}

fn count(rows: usize) -> String {
    format!("{rows} {}", if rows == 1 { "row" } else { "rows" })
}
