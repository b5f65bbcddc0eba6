//! # Find Median from Data Stream
//!
//! Response times arrive one at a time, and a dashboard shows the median after each one. Implement
//! `push` and `medians`.
//!
//! 1. Imagine the `n` elements so far in one sorted list, including duplicates. `medians` returns
//!    the elements at the zero-based indexes `(n - 1) / 2` and `n / 2`. If `n` is odd, these are
//!    the same element.
//! 2. Before the first `push`, it returns `None`.
//! 3. With up to 40,000 elements, `push` makes at most 120 comparisons. `medians` makes none.
//! 4. `push` may move only a few elements. Inserting into the middle of a sorted vector moves too
//!    many.
//!
//! Unlike the well-known problem, this version returns both middle elements instead of their
//! average.
//!
//! Example: after 5, 1 and 9, the medians are 5 and 5. After you also push 2, they are 2 and 5.
//!
//! Before you start: which two invariants must the halves satisfy for their top elements to be the
//! medians?
//!
//! How it's tested: the tests cover examples; all streams of up to six elements drawn from three
//! values, and longer random streams, checked by sorting; comparison counts for each call; and how
//! the time of `push` grows in a stream of up to 40,000 large elements.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// All elements so far, split into two halves.
pub struct Medians<T> {
    /// The lower half, in a max-heap.
    low: BinaryHeap<T>,
    /// The upper half, in a min-heap.
    high: BinaryHeap<Reverse<T>>,
}

impl<T: Ord + std::fmt::Debug> Default for Medians<T> {
    /// Given: creates an empty collection. The tests call this.
    fn default() -> Self {
        Medians {
            low: BinaryHeap::new(),
            high: BinaryHeap::new(),
        }
    }
}

impl<T: Ord + std::fmt::Debug> Medians<T> {
    /// Adds an element.
    pub fn push(&mut self, item: T) {
        todo!("step 1: push the element onto the correct half, then rebalance the sizes")
    }

    /// Returns the lower and upper median.
    pub fn medians(&self) -> Option<(&T, &T)> {
        todo!("step 2: read the medians from the tops of the heaps")
    }
}

#[cfg(test)]
mod tests;
