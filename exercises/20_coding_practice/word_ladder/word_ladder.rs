//! # Word Ladder
//!
//! Transform one word into another by changing one letter at a time, so that every step produces a
//! real word. You can't enumerate the dictionary. You can only ask whether it contains a given
//! word. Implement `ladder`.
//!
//! 1. Words consist of the letters `a` to `z`. Each step replaces exactly one letter.
//! 2. Every word in the sequence except the first must pass `is_word`, including `to`.
//! 3. Return the number of words in the shortest sequence from `from` to `to`, counting both. If
//!    the two are equal, return `Some(1)` regardless of the dictionary.
//! 4. If there is no such sequence, return `None`.
//! 5. If the dictionary has `w` words and `from` has `l` letters, call `is_word` at most
//!    `26 l (w + 2)` times.
//!
//! Unlike the well-known problem, this version has no word list to iterate over.
//!
//! Example: if the dictionary contains cot, cog and dog, going from cat to dog returns `Some(4)`.
//!
//! Before you start: what are the nodes, and how do you find a node's neighbors?
//!
//! How it's tested: the tests cover examples; 200 random dictionaries, checked by comparing all
//! pairs of words; and a dictionary of 729 words. Every test counts the calls.

/// Returns the number of words in the shortest transformation sequence.
pub fn ladder(from: &str, to: &str, is_word: &mut dyn FnMut(&str) -> bool) -> Option<usize> {
    todo!("step 1: search the words, generating each word's neighbors as you go")
}

#[cfg(test)]
mod tests;
