//! # Non-blocking broadcast with bounded queues
//!
//! Each member of a chat room has an outbox, a bounded queue of the lines waiting to be sent to
//! that member. One member is on a train in a tunnel, and their outbox is full. This slow consumer
//! must not block the others.
//!
//! Implement `say`. Several threads call it concurrently. Member names are unique.
//!
//! 1. It puts the line, unchanged, into the outbox of every member except the sender, `from`. The
//!    sender doesn't have to be a member.
//! 2. It never blocks on an outbox. If the line can't be enqueued because the outbox is full or
//!    closed, that member is removed from the list. The others remain, in any order.
//! 3. If several threads send concurrently, all members receive their lines in the same order.
//!
//! Example: each outbox holds two lines, and Ann says "c".
//!
//! ```text
//!           Ann    Bob     Cem
//! before    [ ]    [b]     [a b]
//! after     [ ]    [b c]   removed
//! ```
//!
//! How it's tested: there are no sockets. The tests hold the receiving ends of the outboxes and try
//! every combination of available, full and closed outboxes in a room of four members. Then eight
//! threads send concurrently.

use std::sync::Mutex;
use std::sync::mpsc::SyncSender;

/// Given: a member of the room.
pub struct Member {
    pub name: String,
    /// The outbox is closed once its receiver has been dropped.
    pub outbox: SyncSender<String>,
}

/// Broadcasts the line to everyone but the sender, and removes members whose outbox rejects it.
pub fn say(members: &Mutex<Vec<Member>>, from: &str, line: &str) {
    todo!("step 1: acquire the lock and try to send the line to every other member")
}

#[cfg(test)]
mod tests;
