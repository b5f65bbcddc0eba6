//! # Object-level authorization for notes
//!
//! Every handler in your notes service has its own idea of who is allowed to do what. Write the
//! single authorization function that all of them will call from now on.
//!
//! 1. The owner of a note may perform any action on it.
//! 2. A user the note is shared with may read it.
//! 3. Nothing else is allowed.
//!
//! ```text
//! the note belongs to user 1 and is shared with user 2
//! user 1, Delete   true
//! user 2, Read     true
//! user 2, Share    false
//! user 3, Read     false
//! ```
//!
//! Before you start: suppose someone adds a new action next year. What will your function return
//! for it?
//!
//! How it's tested: the tests cover every combination of three users, four actions, each possible
//! owner and each way to share the note.

#[derive(Debug)]
pub struct User {
    pub id: u64,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Action {
    Read,
    Change,
    Delete,
    Share,
}

#[derive(Debug)]
pub struct Note {
    pub owner: u64,
    /// User IDs, in any order.
    pub shared_with: Vec<u64>,
}

/// Authorizes an action: returns whether the user is allowed to perform it on the note.
pub fn may(who: &User, action: Action, note: &Note) -> bool {
    todo!("step 1: list what is allowed, and deny everything else")
}

#[cfg(test)]
mod tests;
