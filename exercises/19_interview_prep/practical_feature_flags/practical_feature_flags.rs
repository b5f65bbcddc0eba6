//! # Practical round: feature flags
//!
//! Your team wants to deploy unfinished features and turn them on for a few users at a time. Write
//! the feature flag service that tells the application whether a feature is on for a user.
//!
//! There are four parts. When one passes, watch mode and `backlings show` reveal the next.
//! Earlier rules still apply unless a part says otherwise, and each example starts from scratch.
//!
//! ## Part 1: Defaults and overrides
//!
//! 1. `create` adds a flag with a default value and returns `true`. If the flag already exists, it
//!    changes nothing and returns `false`.
//! 2. `set_default` replaces a flag's default. `set_override` turns a flag on or off for one user,
//!    replacing any earlier override, and `clear_override` removes that override if there is one.
//! 3. Those three methods return `true` if the flag exists, even if there was nothing to change.
//!    Otherwise, they change nothing and return `false`.
//! 4. `is_on` returns the user's override if there is one, and otherwise the flag's default. An
//!    unknown flag is off.
//!
//! Any string can be a name, and users don't have to be registered.
//!
//! Example:
//!
//! ```text
//! create("search", false)              -> true
//! set_override("search", "ana", true)  -> true
//! is_on("search", "ana")               -> true
//! is_on("search", "ben")               -> false
//! clear_override("search", "ana")      -> true
//! is_on("search", "ana")               -> false
//! ```
//!
//! How it's tested: the tests call only the public methods, with the examples, edge cases and
//! random sequences of calls. The tests of every finished part keep running. The inputs are small,
//! and speed isn't tested.

use std::collections::{BTreeMap, HashMap, HashSet};

#[derive(Debug, Default)]
pub struct Flags {
    // Add your own fields and types.
}

impl Flags {
    pub fn new() -> Self {
        Self::default()
    }

    pub fn create(&mut self, flag: &str, default: bool) -> bool {
        part_1()
    }

    pub fn set_default(&mut self, flag: &str, on: bool) -> bool {
        part_1()
    }

    pub fn set_override(&mut self, flag: &str, user: &str, on: bool) -> bool {
        part_1()
    }

    pub fn clear_override(&mut self, flag: &str, user: &str) -> bool {
        part_1()
    }

    pub fn is_on(&self, flag: &str, user: &str) -> bool {
        part_1()
    }
}

// A placeholder for the methods above. Delete it when you have written them.
fn part_1() -> ! {
    todo!("step 1: store each flag's default and overrides")
}

#[cfg(test)]
mod tests;
