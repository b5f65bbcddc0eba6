//! # Merge k Sorted Lists
//!
//! Each of many workers returns its events as a linked list in ascending order. You need to merge
//! them into one list. Implement `merge_many`.
//!
//! 1. The result contains all elements in ascending order. Any list may be empty, and there may be
//!    no lists at all.
//! 2. The merge is stable: among equal elements, those from an earlier list come first, and
//!    elements from the same list keep their order.
//! 3. With 256 lists, make at most 50 comparisons per node.
//! 4. Relink the existing nodes instead of copying or collecting them. For 256 lists of 100 nodes,
//!    the limit is 2,000 allocations and 64 KiB of extra heap memory.
//! 5. Lists may be long, so don't recurse from node to node.
//!
//! Unlike the well-known problem, this version requires a stable merge.
//!
//! Example: `1 -> 5`, `2 -> 3` and `4` become `1 -> 2 -> 3 -> 4 -> 5`.
//!
//! Before you start: at any point, how many nodes are candidates to come next in the result?
//!
//! How it's tested: the tests cover examples; 500 random cases, checked against a stable sort;
//! comparison counts and memory use for 256 lists; and 20,000 nodes on a 128 KiB stack.

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Merges all nodes into one sorted list.
pub fn merge_many<T: Ord + std::fmt::Debug>(chains: Vec<List<T>>) -> List<T> {
    todo!("step 1: repeatedly move the smallest head node to the tail of the result")
}

#[cfg(test)]
mod tests;
