pub mod inbox;

use rusqlite::{Connection, Result};

/// `AUTOINCREMENT` guarantees that the ID of a deleted row is never reused.
pub const SCHEMA: &str = "
    CREATE TABLE orders (id INTEGER PRIMARY KEY, item TEXT, pieces INTEGER);
    CREATE TABLE outbox (
        id INTEGER PRIMARY KEY AUTOINCREMENT, order_id INTEGER, item TEXT, pieces INTEGER,
        leased_until INTEGER DEFAULT 0);
    CREATE INDEX by_order ON outbox (order_id);";
/// The lease duration in seconds.
pub const LEASE: i64 = 30;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub id: i64,
    pub order: i64,
    pub item: String,
    pub pieces: i64,
}

pub fn place_order(db: &mut Connection, order: i64, item: &str, pieces: i64) -> Result<()> {
    // The order and its message commit together, so a crash can't leave one without the other.
    let tx = db.transaction()?;
    tx.execute("INSERT INTO orders VALUES (?, ?, ?)", (order, item, pieces))?;
    tx.execute(
        "INSERT INTO outbox (order_id, item, pieces) VALUES (?, ?, ?)",
        (order, item, pieces),
    )?;
    tx.commit()
}

pub fn cancel_order(db: &mut Connection, order: i64) -> Result<()> {
    let tx = db.transaction()?;
    // Copy the order before deleting it. An unknown order produces no row.
    tx.execute(
        "INSERT INTO outbox (order_id, item, pieces)
         SELECT id, item, -pieces FROM orders WHERE id = ?",
        [order],
    )?;
    tx.execute("DELETE FROM orders WHERE id = ?", [order])?;
    tx.commit()
}

/// Leases the oldest available rows to this relay.
fn claim(db: &mut Connection, now: i64, limit: u32) -> Result<Vec<Message>> {
    // Only an order's oldest row qualifies, so a cancellation can't overtake the order itself.
    const AVAILABLE: &str = "
        SELECT id, order_id, item, pieces FROM outbox AS this
        WHERE leased_until <= ?
          AND id = (SELECT min(id) FROM outbox WHERE order_id = this.order_id)
        ORDER BY id LIMIT ?";

    // Take the write lock before selecting, so that two relays can't claim the same rows.
    let tx = db.transaction_with_behavior(rusqlite::TransactionBehavior::Immediate)?;
    let messages: Vec<Message> = tx
        .prepare(AVAILABLE)?
        .query_map((now, limit), |row| {
            let (id, order, item, pieces) = row.try_into()?;
            Ok(Message {
                id,
                order,
                item,
                pieces,
            })
        })?
        .collect::<Result<_>>()?;

    // The lease outlasts the transaction, so the database isn't locked while we publish. If this
    // relay crashes, the lease expires and another one takes over.
    for message in &messages {
        tx.execute(
            "UPDATE outbox SET leased_until = ? WHERE id = ?",
            (now + LEASE, message.id),
        )?;
    }
    tx.commit()?;
    Ok(messages)
}

/// `publish` returns whether the broker acknowledged the message.
pub fn relay_once(
    db: &mut Connection,
    now: i64,
    limit: u32,
    publish: &mut dyn FnMut(&Message) -> bool,
) -> Result<usize> {
    let mut confirmed = 0;
    for message in claim(db, now, limit)? {
        // Delete only after the broker's acknowledgment. A crash in between causes a duplicate,
        // which the inbox recognizes by its ID (at-least-once delivery).
        if publish(&message) {
            db.execute("DELETE FROM outbox WHERE id = ?", [message.id])?;
            confirmed += 1;
        }
    }
    Ok(confirmed)
}

#[cfg(test)]
mod tests;
