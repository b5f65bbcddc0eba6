//! # From one word to another
//!
//! A user mistypes a name, and the service suggests the nearest one that exists. "Nearest"
//! means the fewest edits. Write `edits`.
//!
//! 1. An edit inserts, deletes or replaces one `char`, however many bytes it has. Swapping
//!    two is not an edit of its own.
//! 2. The answer is the smallest number of edits that turn `a` into `b`. Either may be
//!    empty.
//! 3. `same(x, y)` says whether two chars count as equal, for example when case is ignored.
//!    The order of its arguments does not matter.
//! 4. For `n` and `m` chars, `same` is called at most `2 n m` times.
//! 5. Keep one or two rows, not a whole table: 500 by 500 chars may hold 64 KiB of heap
//!    memory.
//!
//! Example: `cache` becomes `catch` in two edits: insert the t, and delete the e.
//!
//! Before you write: what can have happened to the last char of each text?
//!
//! How it is judged: examples; all pairs of up to four chars out of two and random longer
//! ones, compared with trying all edits; calls and memory for 500 by 500 chars.

/// The fewest insertions, deletions and replacements that turn `a` into `b`.
pub fn edits(a: &str, b: &str, same: &dyn Fn(char, char) -> bool) -> usize {
    todo!("step 1: fill the table for the first i chars of `a` and the first j of `b`")
}

#[cfg(test)]
mod tests;
