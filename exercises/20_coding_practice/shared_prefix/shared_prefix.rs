//! # Longest Common Prefix
//!
//! An object store groups keys into folders, and a shell completes file names. Both need the prefix
//! that a batch of strings has in common. Write `shared_prefix`. A word has at most 200 characters.
//!
//! 1. Return the longest string that every word starts with. Return it as a slice of one of the
//!    words. The lifetime `'a` in the signature says that the result borrows from them.
//! 2. Each additional word can only shorten the prefix or leave it unchanged. If any word is empty,
//!    or there are no words, return `""`.
//! 3. The prefix must end on a character boundary. `é` and `è` have the same first byte, but that
//!    byte alone is not a valid string.
//!
//! Example: the longest common prefix of `["user/7/cart", "user/7/orders", "user/9"]` is `"user/"`.
//!
//! How it's tested: the tests cover examples for each rule, and 2,000 random batches checked by
//! trying every prefix of the first word.

/// Returns the longest common prefix of two strings, as a slice of `a`.
fn common<'a>(a: &'a str, b: &str) -> &'a str {
    todo!("step 1: advance through both strings one character at a time until they differ")
}

/// Returns the longest common prefix of all the words.
pub fn shared_prefix<'a>(words: &[&'a str]) -> &'a str {
    todo!("step 2: start with the first word, and shorten the prefix against each remaining word")
}

#[cfg(test)]
mod tests;
