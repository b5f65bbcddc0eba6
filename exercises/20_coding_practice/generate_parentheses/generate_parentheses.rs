//! # Generate Parentheses
//!
//! A fuzzer feeds nested expressions to a parser until it finds a crash. There are too many to
//! store, so it takes them one at a time. Implement `generate_parentheses`.
//!
//! 1. Call `visit` once for each balanced string with `pairs` pairs of parentheses. A string is
//!    balanced if every `(` is matched by a later `)`. Zero pairs give one empty string.
//! 2. Visit the strings in lexicographic order, where `(` comes before `)`.
//! 3. As soon as `visit` returns `Break`, stop and return `Break`. Otherwise, return `Continue`.
//! 4. Generate the strings on demand, with at most 64 heap allocations in total.
//!
//! Unlike the well-known problem, this version passes each string to a callback instead of
//! returning a list.
//!
//! Example: the strings for two pairs are `(())` and then `()()`. For four pairs, the first is
//! `(((())))`, the second is `((()()))` and the last is `()()()()`.
//!
//! How it's tested: the tests compare up to 7 pairs with a brute-force solution, count the strings
//! for 10 pairs, and stop at every possible point. They also count allocations for the first 20,000
//! strings with 40 pairs, under a two-second CPU time limit.

use std::ops::ControlFlow;

/// Visits every balanced string in lexicographic order, until `visit` returns `Break`.
pub fn generate_parentheses(
    pairs: usize,
    visit: &mut dyn FnMut(&str) -> ControlFlow<()>,
) -> ControlFlow<()> {
    todo!("step 1: visit the balanced strings in order")
}

#[cfg(test)]
mod tests;
