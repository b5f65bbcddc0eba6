//! # Partition Labels
//!
//! A log contains interleaved entries from many transactions, each labeled with its transaction ID.
//! You want to split it into many small files without splitting a transaction. Implement
//! `partition_labels`.
//!
//! 1. Split `labels` into contiguous, nonempty parts so that all occurrences of a label are in the
//!    same part.
//! 2. Make as many parts as possible, and return their index ranges in order. An empty list has no
//!    parts.
//! 3. Take O(n) time: at most `16 n` comparisons and hash computations in total.
//!
//! Unlike the well-known problem, this version returns the ranges instead of their lengths.
//!
//! Example: `[x, y, x, z, y, w, v, v]` is split into `[x, y, x, z, y]`, `[w]` and `[v, v]`, so the
//! result is `[0..5, 5..6, 6..8]`.
//!
//! How it's tested: the tests cover examples; all lists of up to seven elements with three possible
//! labels, checked by testing every split point; operation counts for 20,000 elements; and the time
//! for up to 100,000 elements, compared with the time for a short list.

use std::fmt::Debug;
use std::hash::Hash;
use std::ops::Range;

/// Splits the list into as many parts as possible, with each label in only one part.
pub fn partition_labels<T: Eq + Hash + Debug>(labels: &[T]) -> Vec<Range<usize>> {
    todo!("step 1: find the parts")
}

#[cfg(test)]
mod tests;
