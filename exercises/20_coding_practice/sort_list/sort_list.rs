//! # Sort List
//!
//! A device driver keeps its pending requests in a singly linked list. It has to sort them at a
//! point where it isn't allowed to allocate memory. Implement `sort_list`.
//!
//! 1. Return the list in ascending order, by relinking the existing nodes. The list may be empty.
//! 2. Take O(n log n) time: at most `18 n` comparisons for 30,000 nodes, whatever their order.
//! 3. Make no heap allocations, so don't sort the nodes in a `Vec`. Recursion is fine.
//!
//! Example: `6 -> 2 -> 9 -> 2` becomes `2 -> 2 -> 6 -> 9`.
//!
//! Before you start: which sorting algorithms need to jump to an index, and which only need the
//! next element?
//!
//! How it's tested: the tests cover examples and random lists of up to 16 nodes. Lists of 30,000
//! nodes in several orders, with and without duplicates, are sorted while the tests count
//! comparisons and allocations.

use std::fmt::Debug;

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Sorts the nodes in ascending order.
pub fn sort_list<T: Ord + Debug>(head: List<T>) -> List<T> {
    todo!("step 1: sort the list by relinking its nodes")
}

#[cfg(test)]
mod tests;
