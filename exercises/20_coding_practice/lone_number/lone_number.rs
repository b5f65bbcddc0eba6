//! # Single Number
//!
//! Every request ID is logged twice: once when the request arrives and once when the response is
//! sent. One request never got a response. Write `lone` to find it in a log that is too large to
//! copy.
//!
//! 1. Every number in `xs` occurs exactly twice, except for one that occurs once. Return that
//!    number.
//! 2. The numbers are in no particular order, so the two copies of a number may not be adjacent.
//! 3. A number can be any `u64`, including 0 and `u64::MAX`. Don't overflow.
//! 4. Don't allocate on the heap, and take O(n) time, with only one pass (or a few passes) over the
//!    list.
//!
//! Example: for `[7, 3, 9, 3, 7]`, the result is 9.
//!
//! How it's tested: the tests cover examples for each rule, as well as 2,000 random lists of up to
//! six pairs plus one single number. Allocations are counted for 1,001 numbers. The time for about
//! 128,000 numbers is compared with the time for a thousand.

/// Returns the number that occurs once. All others occur twice.
pub fn lone(xs: &[u64]) -> u64 {
    todo!("step 1: which operation makes two equal numbers cancel out?")
}

#[cfg(test)]
mod tests;
