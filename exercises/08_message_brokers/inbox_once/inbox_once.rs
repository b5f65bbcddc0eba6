//! # The same message twice, one effect
//!
//! The warehouse takes pieces from its stock for each message of the shop. A message comes again after an
//! error, and sometimes even after a success. Its item is always in the table `stock`.
//!
//! 1. `receive` subtracts `pieces` from the item's stock, and notes the id in `inbox`. A negative number
//!    gives pieces back.
//! 2. If the id is in `inbox` already, it changes nothing and returns `Ok`.
//! 3. If SQLite gives an error, it changes nothing and returns that error. A stock below 0 is such an
//!    error. No transaction stays open, even if the commit fails.
//!
//! An example: there are 10 pens. The messages m1, m1 and m2 each take 3, which leaves 4.
//!
//! `let tx = db.transaction()?` begins a transaction. It is rolled back unless you call `tx.commit()`.
//! `tx.execute(sql, (a, b))?` fills in the `?` of the SQL, and returns how many rows it has changed.
//!
//! How it is judged: rows of messages with repetitions. SQLite refuses each statement and commit in turn,
//! and the message is sent again.

use rusqlite::{Connection, Result};

pub const SCHEMA: &str = "
    CREATE TABLE stock (item TEXT PRIMARY KEY, pieces INTEGER CHECK (pieces >= 0));
    CREATE TABLE inbox (id TEXT PRIMARY KEY);";
pub fn receive(db: &mut Connection, id: &str, item: &str, pieces: i64) -> Result<()> {
    todo!("step 1: note the id and change the stock, both or neither")
}

#[cfg(test)]
mod tests;
