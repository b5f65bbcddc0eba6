//! # Remove Nth Node From End of List
//!
//! An editor keeps its undo history in a singly linked list, oldest entry first. The user picks an
//! entry to discard by counting back from the newest one. Implement `remove_nth_from_end`.
//!
//! 1. Remove the `n`th node from the end and return its value. For `n = 1`, that is the last node.
//! 2. If `n` is 0 or greater than the length of the list, return `None` and leave the list
//!    unchanged.
//! 3. Keep all other nodes, in the same order and with the same values.
//! 4. Take linear time. You may traverse the list twice.
//!
//! Unlike the well-known problem, this version returns the removed value, and `n` may be out of
//! range.
//!
//! Example: with `n = 3`, the list `8 -> 6 -> 4 -> 2` becomes `8 -> 4 -> 2`, and the result is
//! `Some(6)`.
//!
//! How it's tested: the tests cover every length up to 8 with every `n` up to 10, and they compare
//! node addresses. They also measure how the time grows, up to 128,000 nodes.

use std::fmt::Debug;

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Removes the `n`th node from the end and returns its value.
pub fn remove_nth_from_end<T: Debug>(head: &mut List<T>, n: usize) -> Option<T> {
    todo!("step 1: unlink the node and return its value")
}

#[cfg(test)]
mod tests;
