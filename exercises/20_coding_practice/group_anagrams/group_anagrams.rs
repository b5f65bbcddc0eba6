//! # Group Anagrams
//!
//! A word game needs to know which words in its dictionary can be made from the same tiles.
//! Implement `group_anagrams`.
//!
//! 1. Two words are anagrams if they contain the same letters the same number of times. A word has
//!    0 to 100 letters from `a` to `z`. The list may be empty.
//! 2. Put two words in the same group exactly when they are anagrams. Keep duplicates.
//! 3. The groups, and the words within each group, may be in any order.
//! 4. The time per word must not grow in proportion to the number of groups.
//!
//! Example: `["stop", "era", "pots", "stoop", "are"]` produces
//! `[["stop", "pots"], ["era", "are"], ["stoop"]]`.
//!
//! How it's tested: the tests cover examples and 500 random lists, checked against a comparison
//! with every group. The time per word with 32,000 groups is compared with that for a few hundred.

/// Groups the words that are anagrams of each other.
pub fn group_anagrams<'a>(words: &[&'a str]) -> Vec<Vec<&'a str>> {
    todo!("step 1: put each word in the group of its anagrams")
}

#[cfg(test)]
mod tests;
