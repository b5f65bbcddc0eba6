//! # Look up the word, find the lines
//!
//! Reading all logs for each search is too slow. Build an inverted index, and answer a search for two words
//! from their posting lists.
//!
//! 1. `index` gives, for each word, the ascending numbers of its lines. Each number is there once. Lines
//!    count from 1. Words are separated only by spaces (' '), one or more, and are taken as they are.
//! 2. `both` gets two strictly ascending lists. It gives the values that are in both, ascending.
//! 3. `both` makes at most three comparisons for each element of the two lists.
//!
//! An example: "payment" is in the lines 1, 2 and 4, and "failed" is in 1, 3 and 4. Both words are in the
//! lines 1 and 4.
//!
//! Before you write: your fingers point at 2 and at 3. Which of them can never be a hit?
//!
//! How it is judged: examples, all pairs of lists over five numbers, and counted comparisons.

use std::cmp::Ordering;
use std::collections::BTreeMap;

pub fn index(lines: &[&str]) -> BTreeMap<String, Vec<usize>> {
    todo!("step 1: add each line's number to the lists of its words")
}

pub fn both<T: Ord + Copy>(a: &[T], b: &[T]) -> Vec<T> {
    todo!("step 2: walk along both lists")
}

#[cfg(test)]
mod tests;
