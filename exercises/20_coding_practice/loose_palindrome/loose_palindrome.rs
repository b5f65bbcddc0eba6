//! # Valid Palindrome
//!
//! People type the same phone number, order code or name with different spaces, dashes and
//! capitalization. A comparison has to ignore those differences. Write `is_loose_palindrome`.
//!
//! 1. Only ASCII letters and digits count. Skip everything else, including other letters such as
//!    `é`.
//! 2. Letters are compared case-insensitively. A digit equals only itself.
//! 3. Return whether the characters that count read the same forward and backward. If there are
//!    none, return true.
//! 4. Take O(n) time.
//!
//! Example: "A man, a plan, a canal: Panama" is a palindrome. "0P" is not, because zero is not `p`.
//!
//! How it's tested: the tests cover examples for each rule, as well as 3,000 random strings checked
//! by comparing a cleaned-up copy with its reverse. The time for up to a million characters is
//! compared with the time for a few thousand.

/// Returns whether the ASCII letters and digits of a string read the same forward and backward.
pub fn is_loose_palindrome(s: &str) -> bool {
    todo!("step 1: compare the characters that count, moving inward from both ends")
}

#[cfg(test)]
mod tests;
