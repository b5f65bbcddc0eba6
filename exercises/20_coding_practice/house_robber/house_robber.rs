//! # House Robber
//!
//! The houses on a street form a line, and each owner offers to pay for an antenna. Antennas on
//! adjacent houses interfere with each other. Implement `best_total`.
//!
//! 1. Return the maximum sum of offers such that no two chosen houses are adjacent. The first and
//!    last houses aren't adjacent unless there are only two.
//! 2. Return 0 if there are no houses.
//! 3. The sum may not fit in a `u32`.
//! 4. Take O(n) time.
//!
//! Example: `[5, 1, 2, 6]` returns 11, from the first and last houses.
//!
//! How it's tested: the tests cover examples and random inputs, checked against all subsets. The
//! time for 100,000 houses is compared with the time for a short street.

/// Returns the maximum sum of offers with no two adjacent.
pub fn best_total(offers: &[u32]) -> u64 {
    todo!("step 1: track the best total with and without each house")
}

#[cfg(test)]
mod tests;
