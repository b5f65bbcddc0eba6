//! # Copy List with Random Pointer
//!
//! A workflow is a linked list of steps. Besides `next`, each step has a `random` pointer to the
//! step to jump to on failure. Implement `copy_list`, which makes a deep copy of a workflow.
//!
//! The nodes are stored in an `Arena`, and a pointer is a node ID. `arena[id]` accesses a node, and
//! `arena.add(node)` stores one and returns its ID.
//!
//! 1. Copy the list that starts at `head` from `source` to `target`, and return the ID of the
//!    copy's head. An empty list has no head.
//! 2. `random` is `None` or points to any node of the same list, including the node itself. In the
//!    copy, it must point to the corresponding copied node. Values may repeat.
//! 3. Both arenas may contain unrelated nodes. Add exactly one node to `target` for each node of
//!    the list, and don't change the nodes that it already has.
//! 4. Take O(n) time: at most `16 n` node accesses in the two arenas combined.
//!
//! Example: if the third node's `random` points to the first node, then the third copy's `random`
//! points to the first copy, whatever its ID is.
//!
//! How it's tested: the tests cover examples, random lists of up to eight nodes scattered among
//! unrelated nodes, and the access count for up to 32,000 nodes. That test also measures how the
//! time grows.

use counted::Arena;

/// A list node. Both pointers are IDs in the arena that holds the node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Node {
    pub value: i32,
    pub next: Option<usize>,
    pub random: Option<usize>,
}

/// Copies the list into `target` and returns the head of the copy.
pub fn copy_list(
    source: &Arena<Node>,
    head: Option<usize>,
    target: &mut Arena<Node>,
) -> Option<usize> {
    todo!("step 1: make a deep copy of the list")
}

#[cfg(test)]
mod tests;
