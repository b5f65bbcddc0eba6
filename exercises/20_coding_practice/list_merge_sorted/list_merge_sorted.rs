//! # Merge Two Sorted Lists
//!
//! Two timers keep their pending tasks in sorted linked lists. When one timer shuts down, its tasks
//! move to the other. Write `merge_sorted`.
//!
//! 1. Both lists are sorted. Return all of their values in ascending order, including duplicates.
//! 2. Either list may be empty.
//! 3. Take O(n) time, with at most `3 n` comparisons for `n` nodes in total.
//!
//! Example: `1 -> 4 -> 6` and `2 -> 4` become `1 -> 2 -> 4 -> 4 -> 6`. If one list is empty, the
//! result is the other list.
//!
//! How it's tested: the tests cover examples for each rule, as well as 2,000 random pairs of lists
//! checked against `sort`. Comparisons are counted with 1,000 nodes per list. The time to merge up
//! to 128,000 nodes is compared with the time for short lists. The stack is 256 MiB, so recursion
//! is fine.

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Merges two sorted lists in ascending order.
pub fn merge_sorted<T: Ord + std::fmt::Debug>(a: List<T>, b: List<T>) -> List<T> {
    todo!("step 1: which node comes first, and what is left to merge after it?")
}

#[cfg(test)]
mod tests;
