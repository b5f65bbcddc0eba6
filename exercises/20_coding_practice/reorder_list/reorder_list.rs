//! # Reorder List
//!
//! A tournament stores its players in a singly linked list, from the strongest to the weakest. The
//! strongest plays the weakest, the second strongest plays the second weakest, and so on. Implement
//! `reorder`, which puts opponents next to each other.
//!
//! 1. The new order is the first node, the last node, the second node, the second to last node, and
//!    so on, until every node has been used once. The list may be empty.
//! 2. Relink the existing nodes instead of moving values between them.
//! 3. Take O(n) time.
//!
//! Example: `a -> b -> c -> d -> e` becomes `a -> e -> b -> d -> c`.
//!
//! How it's tested: the tests cover every length up to 20, and they compare node addresses. The
//! time for 100,000 nodes is compared with the time for a short list.

use std::fmt::Debug;

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Relinks the nodes in the order first, last, second, second to last, and so on.
pub fn reorder<T: Debug>(head: &mut List<T>) {
    todo!("step 1: relink the nodes")
}

#[cfg(test)]
mod tests;
