//! # First Unique Character in a String
//!
//! In a stream of user IDs, which is the first one that appears only once? This is the same problem
//! with characters. Write `first_unique`.
//!
//! 1. Return the first character (`char`) that occurs exactly once in the whole string. A character
//!    that occurs three times is not unique. Comparison is case-sensitive, and spaces count as
//!    characters.
//! 2. Return its position as a byte offset, as in `&s[at..]`, not as a character index.
//! 3. If there is no unique character, return `None`.
//! 4. Take O(n log n) time or better.
//!
//! Example: in "größer", every letter except `r` occurs once, so the result is `Some((0, 'g'))`.
//! For "ßaß" it is `Some((2, 'a'))`, because `ß` takes two bytes.
//!
//! How it's tested: the tests cover examples for each rule, as well as 3,000 random strings checked
//! against a brute-force count of each character. The time for a string with 60,000 distinct
//! characters is compared with the time for a short one.

use std::collections::HashMap;

/// Returns the byte offset and value of the first character that occurs exactly once.
pub fn first_unique(s: &str) -> Option<(usize, char)> {
    todo!("step 1: count all characters, then look for the first with the right count")
}

#[cfg(test)]
mod tests;
