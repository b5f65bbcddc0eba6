//! # Merge k Sorted Lists
//!
//! Each of many workers returns its events as a linked list in ascending order. You need to merge
//! them into one list. Implement `merge_many`.
//!
//! 1. The result contains all elements in ascending order. Any list may be empty, and there may be
//!    no lists at all.
//! 2. Aim for O(n log k) time for n nodes in k lists. With 256 lists, make at most 50 comparisons
//!    per node.
//! 3. You may relink the existing nodes or build new ones.
//!
//! Example: `1 -> 5`, `2 -> 3` and `4` become `1 -> 2 -> 3 -> 4 -> 5`.
//!
//! Before you start: at any point, how many nodes are candidates to come next in the result?
//!
//! How it's tested: the tests cover examples; 500 random cases, checked by sorting; comparison
//! counts for 256 lists; and lists of 10,000 nodes.

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Merges all nodes into one sorted list.
pub fn merge_many<T: Ord + Copy + std::fmt::Debug>(chains: Vec<List<T>>) -> List<T> {
    todo!("step 1: repeatedly move the smallest head node to the tail of the result")
}

#[cfg(test)]
mod tests;
