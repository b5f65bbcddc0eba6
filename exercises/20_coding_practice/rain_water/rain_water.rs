//! # Trapping Rain Water
//!
//! Bars of different heights stand side by side, and rain fills the gaps between them. How much
//! water is trapped? Implement `trapped`.
//!
//! 1. Each bar has width 1. The water level above a bar is the lower of two heights: the tallest
//!    bar to its left and the tallest bar to its right. A bar that reaches this level holds no
//!    water.
//! 2. Water drains off both ends, so fewer than three bars trap nothing.
//! 3. Return the total amount of water. Heights are below 2³², so the total fits in a `u64`.
//! 4. Take O(n) time.
//!
//! Example: `[4, 1, 2, 0, 3]` traps 2 + 1 + 3 = 6.
//!
//! Before you start: which two numbers do you need for each bar, and how can you get them without
//! scanning the whole list every time?
//!
//! How it's tested: the tests cover examples; all lists of up to five bars with four possible
//! heights, and longer random lists, checked directly against rule 1; and up to 100,000 bars in
//! several shapes, each timed against a small version of itself.

/// Returns the amount of water trapped between the bars.
pub fn trapped(heights: &[u64]) -> u64 {
    todo!("step 1: find the water level above each bar, and add up the water")
}

#[cfg(test)]
mod tests;
