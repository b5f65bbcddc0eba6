mod releases;

use releases::Release::{V1, V2, V3, V4};
use releases::{Step, full_name, split_name};
use rusqlite::{Connection, Result};

/// `limit` is at least 1, and `db` has no open transaction.
pub fn backfill_batch(db: &Connection, after: i64, limit: u32) -> Result<Option<i64>> {
    // Read and write in one transaction, so that a write by the service in between isn't
    // overwritten with an old name. Small batches keep the lock short.
    let transaction = db.unchecked_transaction()?;
    let rows: Vec<(i64, String, Option<String>, Option<String>)> = transaction
        .prepare("SELECT id, name, first, last FROM users WHERE id > ?1 ORDER BY id LIMIT ?2")?
        .query_map((after, limit), |row| row.try_into())?
        .collect::<Result<_>>()?;

    for (id, name, first, last) in &rows {
        // Checking for `NULL` isn't enough, because V1 may have renamed a user after V2 filled the
        // new columns.
        let current = first.as_ref().zip(last.as_ref());
        if current.is_none_or(|(first, last)| full_name(first, last) != *name) {
            let (first, last) = split_name(name);
            transaction.execute(
                "UPDATE users SET first = ?2, last = ?3 WHERE id = ?1",
                (id, first, last),
            )?;
        }
    }

    transaction.commit()?;
    Ok(rows.last().map(|(id, ..)| *id))
}

pub fn plan() -> Vec<Step> {
    // The new columns are nullable, because V1 doesn't write them.
    let expand = Step::Migrate {
        up: "ALTER TABLE users ADD first TEXT; ALTER TABLE users ADD last TEXT",
        down: Some("ALTER TABLE users DROP first; ALTER TABLE users DROP last"),
    };
    let contract = Step::Migrate {
        up: "ALTER TABLE users DROP name",
        down: None,
    };

    vec![
        expand,
        Step::Deploy(V2),
        Step::Retire(V1),
        // Every live release now writes both forms, so a row that is fixed stays correct.
        Step::Backfill,
        Step::Deploy(V3),
        Step::Retire(V2),
        // V2 was the last release that read `name`, so V4 can now stop writing it.
        Step::Deploy(V4),
        Step::Retire(V3),
        // V3 still wrote `name`, so the column can be dropped only now.
        contract,
    ]
}

#[cfg(test)]
mod tests;
