//! # Remove K Digits
//!
//! In a puzzle game, the player crosses out digits of a long number to make it as small as
//! possible. Implement `remove_k_digits`, which computes the best result.
//!
//! 1. `digits` consists of the characters `0` to `9`, and it can be far too long for any integer
//!    type.
//! 2. Remove exactly `k` digits, and keep the others in their original order. Return the smallest
//!    number that you can get.
//! 3. The result has no leading zeros. Dropping them doesn't count toward `k`.
//! 4. If the result is zero, or if `k` is at least the number of digits, return `"0"`.
//! 5. Take O(n) time for n digits. `k` is at most 10⁷.
//!
//! Unlike the well-known problem, this version allows an empty string, leading zeros, and a `k`
//! that exceeds the number of digits.
//!
//! Example: removing two digits from `52817` leaves `217`. Removing one from `3004` leaves `004`,
//! so the result is `4`.
//!
//! How it's tested: the tests cover examples; 1,500 random cases, checked against every choice of
//! digits; and numbers with up to 512,000 digits, whose time is compared with that of shorter ones.

/// Returns the smallest number that remains after removing `k` digits.
pub fn remove_k_digits(digits: &str, k: usize) -> String {
    todo!("step 1: choose the digits to keep")
}

#[cfg(test)]
mod tests;
