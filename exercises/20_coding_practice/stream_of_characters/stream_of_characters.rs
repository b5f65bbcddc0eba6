//! # Stream of Characters
//!
//! A log monitor reads an endless stream and raises an alert whenever a keyword has just ended.
//! Implement `StreamChecker`. It is generic, so a word can be a list of characters, bytes or
//! events.
//!
//! 1. `push` appends an item to the stream and returns whether any word is now a suffix of the
//!    stream. The empty word is a suffix of every stream. There may be no words.
//! 2. Matches may overlap, and a word may be contained in another word.
//! 3. Don't test each word separately. When the longest word has L items, the tests allow an
//!    average of `8 L` comparisons and hash computations per push.
//!
//! Example, for the words "err" and "rr":
//!
//! ```text
//! stream    e  e  r  r  r  o
//! result    -  -  -  ✓  ✓  -
//! ```
//!
//! How it's tested: the tests cover examples; random words and streams, checked against
//! `ends_with`; and operation counts for 1,000 similar and 1,000 unrelated words.

use std::fmt::Debug;
use std::hash::Hash;

/// Detects words at the end of a stream.
#[derive(Debug)]
pub struct StreamChecker<T> {
    // Replace this placeholder with your own fields.
    _items: std::marker::PhantomData<T>,
}

impl<T: Eq + Hash + Clone + Debug> StreamChecker<T> {
    /// Creates a checker for these words, with an empty stream.
    pub fn new(words: &[Vec<T>]) -> Self {
        todo!("step 1: prepare the words for matching")
    }

    /// Appends an item and returns whether the stream now ends with one of the words.
    pub fn push(&mut self, item: T) -> bool {
        todo!("step 2: check whether a word has just ended")
    }
}

#[cfg(test)]
mod tests;
