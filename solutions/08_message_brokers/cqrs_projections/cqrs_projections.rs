use rusqlite::{Connection, OptionalExtension, Result};

pub const SCHEMA: &str = "
    CREATE TABLE balances (key TEXT PRIMARY KEY, cents INTEGER);
    CREATE TABLE monthly (key TEXT PRIMARY KEY, cents INTEGER);
    CREATE TABLE bookmarks (name TEXT PRIMARY KEY, position INTEGER);
    INSERT INTO bookmarks VALUES ('balances', 0), ('monthly', 0);";

#[derive(Clone, Debug)]
pub struct Event {
    pub position: i64,
    pub account: String,
    pub month: u32,
    pub cents: i64,
}

/// `log(after, limit)` returns the next events in order. Positions can have gaps. It may return
/// fewer events than are available, and duplicates of earlier events can appear anywhere in the
/// result.
pub type Log<'a> = &'a dyn Fn(i64, usize) -> Vec<Event>;

#[derive(Clone, Copy, Debug)]
pub enum View {
    Balances,
    Monthly,
}

/// Given.
impl View {
    pub fn table(self) -> &'static str {
        match self {
            Self::Balances => "balances",
            Self::Monthly => "monthly",
        }
    }

    pub fn shadow(self) -> String {
        format!("{}_next", self.table())
    }

    pub fn key(self, event: &Event) -> String {
        match self {
            Self::Balances => event.account.clone(),
            Self::Monthly => format!("{}/{}", event.account, event.month),
        }
    }
}

fn bookmark(db: &Connection, table: &str) -> Result<i64> {
    db.query_row(
        "SELECT position FROM bookmarks WHERE name = ?",
        [table],
        |row| row.get(0),
    )
}

/// Advances a table within the caller's transaction and returns its new checkpoint.
fn advance(db: &Connection, log: Log, view: View, table: &str, limit: usize) -> Result<i64> {
    let mut position = bookmark(db, table)?;
    let upsert =
        format!("INSERT INTO {table} VALUES (?1, ?2) ON CONFLICT DO UPDATE SET cents = cents + ?2");

    for event in log(position, limit) {
        // Skip duplicates, because adding an amount twice would corrupt the sum.
        if event.position > position {
            db.execute(&upsert, (view.key(&event), event.cents))?;
            position = event.position;
        }
    }

    db.execute(
        "UPDATE bookmarks SET position = ? WHERE name = ?",
        (position, table),
    )?;
    Ok(position)
}

pub fn run_once(db: &mut Connection, log: Log, view: View, limit: usize) -> Result<()> {
    // The sums and the checkpoint commit together, so a crash neither repeats nor skips an event.
    let tx = db.transaction()?;
    advance(&tx, log, view, view.table(), limit)?;
    tx.commit()
}

pub fn query(db: &Connection, view: View, key: &str, at_least: i64) -> Result<Option<i64>> {
    // A view never moves backward, so a sum read after the checkpoint is at least as fresh.
    if bookmark(db, view.table())? < at_least {
        return Ok(None);
    }

    let sql = format!("SELECT cents FROM {} WHERE key = ?", view.table());
    let cents = db.query_row(&sql, [key], |row| row.get(0)).optional()?;
    Ok(Some(cents.unwrap_or(0)))
}

pub fn begin_rebuild(db: &mut Connection, view: View) -> Result<()> {
    // Rebuild in a separate table, so that the live view keeps serving queries.
    let shadow = view.shadow();
    let tx = db.transaction()?;
    tx.execute_batch(&format!(
        "DROP TABLE IF EXISTS {shadow};
         CREATE TABLE {shadow} (key TEXT PRIMARY KEY, cents INTEGER);
         INSERT OR REPLACE INTO bookmarks VALUES ('{shadow}', 0);"
    ))?;
    tx.commit()
}

/// Only called while a rebuild is in progress.
pub fn rebuild_step(db: &mut Connection, log: Log, view: View, limit: usize) -> Result<bool> {
    let (table, shadow) = (view.table(), view.shadow());
    let tx = db.transaction()?;
    let shadow_position = advance(&tx, log, view, &shadow, limit)?;

    // Swapping any earlier would move the view backward. The checkpoint moves with the rows, in one
    // transaction, so readers see either the old view or the new one.
    let caught_up = shadow_position >= bookmark(&tx, table)?;
    if caught_up {
        // `OR REPLACE` deletes the view's old checkpoint when the shadow's row takes its name.
        tx.execute_batch(&format!(
            "DROP TABLE {table};
             ALTER TABLE {shadow} RENAME TO {table};
             UPDATE OR REPLACE bookmarks SET name = '{table}' WHERE name = '{shadow}';"
        ))?;
    }

    tx.commit()?;
    Ok(caught_up)
}

#[cfg(test)]
mod tests;
