//! # Palindrome Linked List
//!
//! A singly linked list can only be traversed forward, but a palindrome check needs both ends.
//! Write `is_palindrome`.
//!
//! 1. Return whether the values read the same forward and backward. An empty list and a single node
//!    are palindromes.
//! 2. The middle node of an odd-length list has no counterpart and doesn't need one.
//! 3. You may modify the list. Values support only `==`.
//! 4. Take O(n) time.
//!
//! Example: `1 -> 2 -> 1` and `1 -> 2 -> 2 -> 1` are palindromes, but `1 -> 2` is not.
//!
//! How it's tested: all 1,023 lists of up to nine elements drawn from two values are checked
//! against their reverse. On lists of up to 140,000 nodes, the time must grow about linearly. The
//! stack is 256 MiB, so recursion is fine.

/// A singly linked list in which each node owns the next. `None` is the empty list.
pub type List<T> = Option<Box<ListNode<T>>>;

/// A value and the rest of the list.
#[derive(Debug)]
pub struct ListNode<T> {
    pub value: T,
    pub next: List<T>,
}

/// Returns whether the values read the same forward and backward.
pub fn is_palindrome<T: PartialEq + std::fmt::Debug>(head: &mut List<T>) -> bool {
    todo!("step 1: how can you read the values from both ends?")
}

#[cfg(test)]
mod tests;
