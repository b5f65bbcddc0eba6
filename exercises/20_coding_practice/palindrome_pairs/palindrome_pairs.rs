//! # Palindrome Pairs
//!
//! A word puzzle asks for two words that form a palindrome when they are joined. A palindrome reads
//! the same in both directions. Implement `palindrome_pairs`.
//!
//! 1. Return all pairs of indexes `(i, j)` for which `words[i]` followed by `words[j]` is a
//!    palindrome. The two indexes must be different. The list may be empty.
//! 2. List each pair once, in any order. `(i, j)` and `(j, i)` are different pairs.
//! 3. The words are distinct ASCII strings, and one of them may be empty. Case matters.
//! 4. There are many short words, so don't try all pairs. Aim for time that is linear in the number
//!    of words.
//!
//! Example, for `["top", "pot", "race", "car", "spot"]`:
//!
//! ```text
//! (0, 1)  toppot        (1, 0)  pottop
//! (0, 4)  topspot       (2, 3)  racecar
//! ```
//!
//! How it's tested: the tests cover examples; random lists, checked against all pairs; and up to
//! 15,000 words of 10 characters, timed against a few hundred.

/// Returns the pairs of indexes whose words form a palindrome when joined.
pub fn palindrome_pairs(words: &[&str]) -> Vec<(usize, usize)> {
    todo!("step 1: find the pairs that form a palindrome")
}

#[cfg(test)]
mod tests;
