//! # Dutch National Flag Problem
//!
//! A monitor groups response times into those below, at and above a target. The order within each
//! group doesn't matter, so a full sort would be wasted work. Implement `partition`.
//!
//! 1. Rearrange `items` so that the elements less than `pivot` come first, then those equal to it,
//!    and then those greater than it. `items` may be empty.
//! 2. Return the indexes at which the second and third groups start. Any group may be empty.
//! 3. Use O(n) time and O(1) space: at most `2 n + 16` comparisons, and no heap allocations.
//!    Elements can't be cloned, but you can swap them.
//!
//! Example: with a pivot of 5, `[8, 5, 1, 9, 5, 3]` may become `[1, 3, 5, 5, 9, 8]`. The result is
//! `(2, 4)`.
//!
//! How it's tested: the tests cover examples; all lists of up to seven elements with three possible
//! values; and comparison and allocation counts for 20,000 elements. The time for 256,000 elements
//! is compared with the time for a short list.

use std::fmt::Debug;

/// Groups the items around `pivot`, and returns where the equal and the greater items start.
pub fn partition<T: Ord + Debug>(items: &mut [T], pivot: &T) -> (usize, usize) {
    todo!("step 1: rearrange the items into three groups")
}

#[cfg(test)]
mod tests;
