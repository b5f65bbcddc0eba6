//! # Transactional outbox and inbox on SQLite
//!
//! The warehouse must hear of each order and each cancellation, in this order, whatever crashes. Its side
//! is given: `inbox.rs` is the solution of `inbox_once`. Write the shop's side, on which two relays may
//! run at the same time.
//!
//! 1. `place_order` stores the order and an outbox row for it, both or neither. An order id that is in
//!    `orders` already is an error.
//! 2. `cancel_order` deletes the order and adds an outbox row with the negative number of pieces, both or
//!    neither. For an unknown order it does nothing.
//! 3. A row is free if its `leased_until` is `now` or earlier, and the outbox has no row of the same order
//!    with a lower id. `relay_once` first claims the `limit` free rows with the lowest ids: it sets their
//!    `leased_until` to `now + LEASE`. No other relay may get in between finding and claiming them.
//! 4. Then it calls `publish` once for each of these rows, by ascending id. The message's id is the row's.
//!    The database must not be locked during such a call.
//! 5. If `publish` gives true, the row is deleted before the next call. Otherwise the row stays with its
//!    lease, and the relay goes on. The result is the number of calls that gave true.
//! 6. Each error of SQLite is returned, and leaves no transaction open.
//!
//! An example: the rows are 1 (order 7 placed), 2 (7 cancelled) and 3 (8 placed). At time 0 a relay claims
//! 1 and 3. Publishing 1 fails. Row 1 is free again at 30, and row 2 has to wait until it is gone.
//!
//! Before you write: `publish` gives false. Do you know that the broker does not have the message?
//!
//! How it is judged: SQLite refuses each statement and commit in turn. A second relay cuts in before each
//! statement. Messages and confirmations are lost in all combinations, and the stock has to end up right.

pub mod inbox;

use rusqlite::{Connection, Result};

/// With `AUTOINCREMENT`, the id of a deleted row is never used again.
pub const SCHEMA: &str = "
    CREATE TABLE orders (id INTEGER PRIMARY KEY, item TEXT, pieces INTEGER);
    CREATE TABLE outbox (
        id INTEGER PRIMARY KEY AUTOINCREMENT, order_id INTEGER, item TEXT, pieces INTEGER,
        leased_until INTEGER DEFAULT 0);
    CREATE INDEX by_order ON outbox (order_id);";
/// Seconds.
pub const LEASE: i64 = 30;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    pub id: i64,
    pub order: i64,
    pub item: String,
    pub pieces: i64,
}

pub fn place_order(db: &mut Connection, order: i64, item: &str, pieces: i64) -> Result<()> {
    todo!("step 1: store the order with its message")
}

pub fn cancel_order(db: &mut Connection, order: i64) -> Result<()> {
    todo!("step 2: delete the order, and leave a message")
}

/// `publish` says whether the broker has confirmed the message.
pub fn relay_once(
    db: &mut Connection,
    now: i64,
    limit: u32,
    publish: &mut dyn FnMut(&Message) -> bool,
) -> Result<usize> {
    todo!("step 3: claim rows and commit, then publish and delete each")
}

#[cfg(test)]
mod tests;
