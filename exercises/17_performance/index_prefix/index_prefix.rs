//! # Composite indexes: the leftmost prefix rule
//!
//! A query plan may say that a query uses an index when it really uses only a prefix of that index.
//! SQLite's `EXPLAIN QUERY PLAN` shows the prefix in parentheses: `(shop=? AND day>?)`. Your job is
//! to predict it.
//!
//! Implement `useful`, which returns the number of columns in the longest prefix that the search
//! can use. The query compares the columns in `equal` using `=`, and the columns in `range` using
//! `<` or `>`. Both lists are in arbitrary order, and no column appears in both.
//!
//! 1. The index's entries are sorted by its first column, then by its second, and so on.
//! 2. A search seeks to one entry and scans forward. It can use a prefix only if the entries that
//!    meet the conditions on that prefix are always adjacent, whatever the table contains.
//! 3. Every column in the prefix must have a condition.
//!
//! Example: with an index on (shop, day, cents), `cents = 5 AND day > 3 AND shop = 1` uses 2
//! columns.
//!
//! Before you start: in a phone book, where would you find everyone whose first name is Ann?
//!
//! How it's tested: the tests try every index of up to three columns, and every combination of
//! conditions on them.

/// Returns the length of the index's usable prefix, according to the leftmost prefix rule.
pub fn useful(index: &[&str], equal: &[&str], range: &[&str]) -> usize {
    todo!("step 1: find the longest prefix that narrows the search")
}

#[cfg(test)]
mod tests;
