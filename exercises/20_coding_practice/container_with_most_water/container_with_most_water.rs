//! # Container With Most Water
//!
//! Vertical walls stand in a row, one unit apart. You keep two of them, remove the rest, and fill
//! the space between the two with water. Implement `max_area`.
//!
//! 1. The area of the water is the distance between the two walls times the height of the shorter
//!    one.
//! 2. Return the largest area for any pair of walls, or 0 if there are fewer than two walls.
//! 3. The area may not fit in a `u32`.
//! 4. Take O(n) time. Trying every pair is too slow.
//!
//! Example: for `[2, 7, 3, 1, 6, 2]`, the best pair is the 7 and the 6. They are 3 units apart, so
//! the area is 3 * 6 = 18.
//!
//! How it's tested: the tests cover examples and 1,000 random lists, checked against all pairs. The
//! time for 128,000 walls is compared with the time for a short row.

/// Returns the largest area of water that two of the walls can hold.
pub fn max_area(heights: &[u32]) -> u64 {
    todo!("step 1: find the best pair without trying every pair")
}

#[cfg(test)]
mod tests;
