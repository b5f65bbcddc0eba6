//! # Find All Anagrams in a String
//!
//! A spam filter looks for a banned word even if its letters have been shuffled. Implement
//! `find_anagrams`.
//!
//! 1. An anagram of `word` has the same bytes, each the same number of times, in any order. The
//!    word is an anagram of itself. Any byte value may occur.
//! 2. Return every index of `text` at which an anagram of `word` starts, in ascending order.
//!    Matches may overlap.
//! 3. If `word` is empty or longer than `text`, return an empty list.
//! 4. The time per index must not depend on the length of `word`.
//!
//! Unlike the well-known problem, this version allows any byte, not just lowercase letters, and an
//! empty word.
//!
//! Example: in `streets`, the anagrams of `tree` start at `[1, 2]`. They are `tree` and `reet`.
//!
//! How it's tested: the tests cover examples and 2,000 random cases, checked by sorting every
//! substring. One test measures how the time grows with the text, while the word stays half as
//! long.

/// Returns the start index of every anagram of `word` in `text`.
pub fn find_anagrams(text: &[u8], word: &[u8]) -> Vec<usize> {
    todo!("step 1: find every substring with the same byte counts as the word")
}

#[cfg(test)]
mod tests;
