//! # Reverse Nodes in k-Group
//!
//! A device sends its samples in blocks of `k`, and each block arrives in reverse order. The
//! samples are stored in a singly linked list. Implement `reverse_groups`, which corrects the
//! order.
//!
//! 1. Divide the list into consecutive groups of `k` nodes, starting at the head, and reverse each
//!    group. The groups themselves stay in order. The list may be empty.
//! 2. If the last group has fewer than `k` nodes, leave it as it is.
//! 3. If `k` is 0 or 1, return the list unchanged.
//! 4. Relink the existing nodes instead of moving values between them.
//! 5. Take O(n) time.
//!
//! Example: with `k = 3`, the list `a b c d e f g h` becomes `c b a f e d g h`.
//!
//! How it's tested: the tests cover every length up to 12 with every `k` up to 13, and they compare
//! node addresses. They measure how the time grows with the list, both for small groups and for
//! large ones.

use std::fmt::Debug;

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Reverses each complete group of `k` nodes.
pub fn reverse_groups<T: Debug>(head: List<T>, k: usize) -> List<T> {
    todo!("step 1: reverse each complete group")
}

#[cfg(test)]
mod tests;
