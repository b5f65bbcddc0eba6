//! # Reorder Data in Log Files
//!
//! An agent ships two kinds of log lines. Text lines should be displayed first, in sorted order.
//! Counter lines follow in the order they arrived. Write `reorder`.
//!
//! Each line consists of an ID, one space and a payload. Lines are ASCII, the ID contains no
//! spaces, and neither part is empty. The payload may contain spaces but doesn't start with one.
//!
//! 1. A line whose payload starts with a letter is a text line. Text lines come first.
//! 2. Sort text lines by payload, and break ties by ID.
//! 3. All other lines are counter lines. They follow in their original order.
//! 4. Take O(n log n) time for `n` lines. The list may be empty.
//!
//! Example: `["b7 3 1", "a1 zoo", "a2 ant", "a0 1 2"]` becomes
//! `["a2 ant", "a1 zoo", "b7 3 1", "a0 1 2"]`.
//!
//! How it's tested: the tests cover examples for each rule, as well as 2,000 random lists with few
//! distinct IDs and payloads, checked against insertion sort. The time for up to 80,000 lines is
//! compared with the time for a few hundred.

/// Returns the sort key of a line.
fn key(line: &str) -> (bool, &str, &str) {
    todo!("step 1: smaller keys come first, and all counter lines have the same key")
}

/// Puts text lines first, sorted by payload and then by ID. Counter lines follow in their original
/// order.
pub fn reorder(lines: &mut [&str]) {
    todo!("step 2: sort by the key")
}

#[cfg(test)]
mod tests;
