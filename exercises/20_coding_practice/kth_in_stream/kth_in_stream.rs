//! # Kth Largest Element in a Stream
//!
//! After each request, a dashboard shows the kth highest latency seen so far. The stream is
//! unbounded, but memory is not. Implement `KthLargest`.
//!
//! 1. `push` takes the next item and returns the kth largest item so far, including the new one.
//! 2. Duplicates count separately.
//! 3. Return `None` until k items have arrived. k is at most 1,000.
//! 4. Never keep more than k + 1 items. Drop all the others.
//! 5. Use at most 40 comparisons per push on average, even for k = 1,000.
//!
//! Example: with k = 2, pushing 5, 9, 7, 9 returns `None`, `Some(5)`, `Some(7)`, `Some(9)`. A
//! `NonZeroUsize` is a `usize` that can't be 0, and `k.get()` returns its value.
//!
//! How it's tested: the tests cover examples for each rule, as well as 300 random streams of 60
//! items checked by sorting everything seen so far. On increasing, decreasing and shuffled streams,
//! the tests count live items after each push with k = 100, and comparisons with k = 1,000. Items
//! can't be cloned.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::num::NonZeroUsize;

/// Tracks the kth largest item of a stream.
pub struct KthLargest<T> {
    k: NonZeroUsize,
    heap: BinaryHeap<Reverse<T>>,
}

impl<T: Ord + std::fmt::Debug> KthLargest<T> {
    /// Creates a tracker for an empty stream.
    pub fn new(k: NonZeroUsize) -> Self {
        todo!("step 1: what is the initial state?")
    }

    /// Adds an item and returns the kth largest so far, or `None` if fewer than k have arrived.
    pub fn push(&mut self, item: T) -> Option<&T> {
        todo!("step 2: keep the k largest; which of them is the answer?")
    }
}

#[cfg(test)]
mod tests;
