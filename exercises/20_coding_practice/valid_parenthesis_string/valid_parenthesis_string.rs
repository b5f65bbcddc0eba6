//! # Valid Parenthesis String
//!
//! A scanner reads parentheses from a printed page and writes `*` for every mark that it can't
//! identify. You want to know whether the original could have been balanced. Implement
//! `can_balance`.
//!
//! 1. A string is balanced if every `(` is closed by a later `)` and every `)` closes an earlier
//!    `(`. The empty string is balanced.
//! 2. Each `*` independently stands for `(`, `)` or nothing. Return whether at least one choice
//!    makes the string balanced.
//! 3. The string contains only `(`, `)` and `*`.
//! 4. Take O(n) time.
//!
//! Example: `"((*)"` and `"*)*"` can be balanced, but `"*("` can't.
//!
//! How it's tested: the tests cover examples; all strings of up to seven characters, checked by
//! trying every choice; and how the time grows, up to 128,000 characters.

/// Returns whether some choice for the wildcards makes the parentheses balanced.
pub fn can_balance(text: &str) -> bool {
    todo!("step 1: decide whether the string can be balanced")
}

#[cfg(test)]
mod tests;
