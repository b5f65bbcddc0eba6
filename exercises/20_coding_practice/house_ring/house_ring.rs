//! # House Robber II
//!
//! Houses are arranged in a circle around a pond, and each owner offers to pay for an antenna.
//! Antennas on adjacent houses interfere with each other. Implement `best_ring`.
//!
//! 1. Return the maximum sum of offers such that no two chosen houses are adjacent. The sum may not
//!    fit in a `u32`.
//! 2. The first and last houses are also adjacent.
//! 3. A single house has no neighbors. Return 0 if there are no houses.
//! 4. Take O(n) time.
//!
//! Example: `[5, 1, 2, 6]` returns 7. If the houses were in a straight line, the result would be
//! 11.
//!
//! Before you start: you can never choose both the first and the last house. What is left of the
//! circle if you remove one of them?
//!
//! How it's tested: the tests cover examples and 500 random inputs, checked against all subsets.
//! The time for 50,000 houses is compared with the time for a small circle.

/// Returns the maximum sum of offers with no two adjacent in the circle (House Robber II).
pub fn best_ring(offers: &[u32]) -> u64 {
    todo!("step 1: break the circle and solve the linear cases")
}

#[cfg(test)]
mod tests;
