//! # Inverted index and posting list intersection
//!
//! Scanning all the logs for every search is too slow. Build an inverted index, then answer a
//! two-word query by intersecting the words' posting lists.
//!
//! 1. `index` maps each word to the numbers of the lines that contain it, in ascending order and
//!    without duplicates. Line numbers start at 1. Words are separated only by one or more spaces
//!    (' ') and are not normalized in any way.
//! 2. `both` takes two strictly ascending lists and returns the values that appear in both, in
//!    ascending order.
//! 3. `both` makes at most three comparisons per element of the two lists, so it runs in linear
//!    time.
//!
//! Example: "payment" appears in lines 1, 2 and 4, and "failed" appears in lines 1, 3 and 4. Both
//! words appear in lines 1 and 4.
//!
//! Before you start: the current value is 2 in one list and 3 in the other. Which of the two can
//! never be a match?
//!
//! How it's tested: the tests cover examples and all pairs of lists drawn from five numbers. They
//! also count comparisons.

use std::cmp::Ordering;
use std::collections::BTreeMap;

pub fn index(lines: &[&str]) -> BTreeMap<String, Vec<usize>> {
    todo!("step 1: append each line's number to the posting lists of its words")
}

/// Returns the intersection of two posting lists.
pub fn both<T: Ord + Copy + std::fmt::Debug>(a: &[T], b: &[T]) -> Vec<T> {
    todo!("step 2: intersect the two lists")
}

#[cfg(test)]
mod tests;
