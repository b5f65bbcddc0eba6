//! # Edit Distance
//!
//! When a user mistypes a name, your service suggests the closest existing one, meaning the one
//! that takes the fewest edits. Implement `edits`.
//!
//! 1. An edit inserts, deletes or replaces one `char`, regardless of how many bytes it has.
//!    Swapping two characters is not a single edit.
//! 2. Return the minimum number of edits that turn `a` into `b`. Either string may be empty.
//! 3. `same(x, y)` returns whether two characters count as equal, for example in a case-insensitive
//!    comparison. The order of its arguments doesn't matter.
//! 4. Take O(n m) time: at most `2 n m` calls to `same` for strings of `n` and `m` characters.
//!
//! Unlike the well-known problem, this version compares characters with `same` instead of `==`.
//!
//! Example: `cache` becomes `catch` in two edits: insert the t and delete the e.
//!
//! Before you start: what could have happened to the last character of each string?
//!
//! How it's tested: the tests cover examples; all pairs of strings of up to four characters from a
//! two-letter alphabet, and longer random strings, checked by trying all edits; and call counts for
//! two strings of 300 characters.

/// Returns the edit distance (Levenshtein distance): the minimum number of insertions, deletions
/// and replacements that turn `a` into `b`.
pub fn edits(a: &str, b: &str, same: &dyn Fn(char, char) -> bool) -> usize {
    todo!("step 1: fill the table for the first i chars of `a` and the first j of `b`")
}

#[cfg(test)]
mod tests;
