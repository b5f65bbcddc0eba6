//! # Group Anagrams
//!
//! A word game needs to know which words in its dictionary can be made from the same tiles.
//! Implement `group_anagrams`.
//!
//! 1. Two words are anagrams if they contain the same letters the same number of times. Words
//!    consist of the letters `a` to `z`, and they may be empty or very long. The list may be empty.
//! 2. Put two words in the same group exactly when they are anagrams. Keep duplicates.
//! 3. Order the groups by where their first word appears in the input. Within a group, keep the
//!    input order.
//! 4. The time per word must not grow in proportion to the number of groups.
//!
//! Unlike the well-known problem, this version specifies the order of the groups and of their
//! words.
//!
//! Example: `["stop", "era", "pots", "stoop", "are"]` produces
//! `[["stop", "pots"], ["era", "are"], ["stoop"]]`.
//!
//! How it's tested: the tests cover examples; 500 random lists, checked against a comparison with
//! every group; and 32,768 words in different groups, with a two-second CPU time limit.

/// Groups the words that are anagrams of each other, in order of first appearance.
pub fn group_anagrams<'a>(words: &[&'a str]) -> Vec<Vec<&'a str>> {
    todo!("step 1: put each word in the group of its anagrams")
}

#[cfg(test)]
mod tests;
