//! # Regular Expression Matching
//!
//! A log viewer lets users filter lines with simple regular expressions, and no pattern may be able
//! to hang the server. Implement `is_match`.
//!
//! 1. The pattern must match the entire text. A `.` matches any one `char`, and every other
//!    character except `*` matches itself.
//! 2. A `*` means zero or more repetitions of the element before it. So `b*` matches "", "b" and
//!    "bbb", and `.*` matches any text.
//! 3. Return `Err(InvalidPattern)` if the pattern starts with `*` or contains `**`, regardless of
//!    the text.
//! 4. Take O(m n) time for a pattern of length m and a text of length n.
//!
//! Unlike the well-known problem, this version must also detect an invalid pattern.
//!
//! Examples:
//!
//! ```text
//! text     pattern    result
//! "error"  "er*.r"    Ok(true)
//! "error"  "x*e.*r"   Ok(true)
//! "error"  "er*"      Ok(false)
//! ```
//!
//! How it's tested: the tests cover examples; all short patterns and random longer ones, checked
//! against a brute-force solution; a pattern with 100 stars; and how the time grows with the length
//! of the text. The last two have enough stack for recursion.

/// The pattern has a `*` with nothing to repeat.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct InvalidPattern;

/// Returns whether the pattern matches the entire text.
pub fn is_match(text: &str, pattern: &str) -> Result<bool, InvalidPattern> {
    todo!("step 1: match the text against the pattern")
}

#[cfg(test)]
mod tests;
