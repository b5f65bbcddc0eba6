//! # Reverse Linked List
//!
//! A lock-free inbox collects messages in a singly linked list, newest first. The receiver takes
//! the whole list at once and reverses it so that the oldest message comes first. Write `reverse`.
//!
//! 1. Return the values in reverse order. An empty list stays empty.
//! 2. Relink the existing nodes. Don't allocate, and don't clone or copy values.
//! 3. Don't use recursion. The list may be long, and a million nested calls would overflow the call
//!    stack.
//! 4. Take O(n) time.
//!
//! Example: `1 -> 2 -> 3` becomes `3 -> 2 -> 1`.
//!
//! Before you start: draw three boxes connected by arrows, and reverse the first arrow. How do you
//! reach the second box now?
//!
//! How it's tested: the tests cover lists of every length up to 20. The tests compare node
//! addresses before and after, and count allocations. A list of 20,000 nodes runs on a 64 KiB
//! stack, and one of up to 128,000 nodes is timed against short ones.

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Returns the same nodes in reverse order.
pub fn reverse<T: std::fmt::Debug>(head: List<T>) -> List<T> {
    todo!("step 1: pop each node off the front and push it onto the front of the result")
}

#[cfg(test)]
mod tests;
