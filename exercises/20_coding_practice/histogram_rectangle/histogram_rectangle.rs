//! # Largest Rectangle in Histogram
//!
//! A bar chart shows how many machines are idle in each hour. A job needs a fixed number of
//! machines for several consecutive hours. What is the maximum number of machine-hours it can get?
//! Implement `largest_rectangle`.
//!
//! 1. Each bar has width 1. A rectangle spans adjacent bars and is as tall as the shortest of them.
//! 2. Return the area of the largest rectangle, or 0 if there are no bars.
//! 3. Heights may repeat or be 0. They are below 2³², so every area fits in a `u64`.
//! 4. Take O(n) time.
//!
//! Example: `[1, 4, 5, 3, 1]` returns 9, for three bars at height 3.
//!
//! Before you start: scan from left to right. When do you find out that a rectangle can't get any
//! wider, and what do you need to know about it at that point?
//!
//! How it's tested: the tests cover examples, all lists of up to five bars with four possible
//! heights, and longer random lists, checked against all ranges. They also measure how the time
//! grows on up to 64,000 bars in several shapes.

/// Returns the area of the largest rectangle under the bars.
pub fn largest_rectangle(heights: &[u64]) -> u64 {
    todo!("step 1: track the rectangles that can still grow, and close them at a shorter bar")
}

#[cfg(test)]
mod tests;
