//! # Longest Word in Dictionary
//!
//! A user types a command one letter at a time, and help text appears whenever the letters so far
//! form a command. Write `longest_built`, which finds the longest word whose prefixes are all words
//! too.
//!
//! Words are non-empty ASCII strings. Besides lowercase letters, they may contain uppercase
//! letters, digits and other characters. The list is in no particular order and may contain
//! duplicates.
//!
//! 1. A word is *buildable* if every non-empty prefix of it is in the list. A one-character word is
//!    always buildable.
//! 2. Return the longest buildable word. Break ties by choosing the first in `str` order
//!    (lexicographic order).
//! 3. If no word is buildable, return `None`.
//! 4. Don't search the whole list for each prefix. Take O(n log n) time or less for `n` short
//!    words.
//!
//! Example: for `["go", "gold", "g", "gol", "god", "silver"]`, the result is "gold". "silver" is
//! longer, but "s" is not in the list.
//!
//! The `'a` in the signature is a lifetime. It says that the result borrows from the input's words,
//! so return one of them instead of building a new string.
//!
//! How it's tested: the tests cover examples for each rule, as well as 3,000 random lists of up to
//! twelve words over a two-letter alphabet, checked against a brute-force test of every prefix. Two
//! long lists are timed against short ones: one in which every word is buildable, and one in which
//! only a single word is.

/// Returns the longest word whose prefixes are all words. Ties go to the first in `str` order.
pub fn longest_built<'a>(words: &[&'a str]) -> Option<&'a str> {
    todo!("step 1: in what order does each word need only one lookup?")
}

#[cfg(test)]
mod tests;
