//! # Clone Graph
//!
//! A user wants to experiment on a copy of a flowchart. Its steps point to each other and may form
//! cycles, and `Rc::clone` only creates another pointer to the same step. Implement `clone_graph`,
//! which makes a deep copy.
//!
//! 1. Each node that is reachable from `start` gets exactly one copy, with the same value. Return
//!    the copy of `start`. Different nodes may have equal values.
//! 2. Each copy has the same edges in the same order, and they point to copies. The graph may have
//!    duplicate edges and self-loops.
//! 3. Don't modify the original graph.
//! 4. Make at most `4 n` clones and comparisons of values for `n` nodes, and take time proportional
//!    to the number of nodes and edges.
//!
//! Unlike the well-known problem, this version has directed edges, and its values aren't unique.
//!
//! Example: if `a` has the edges `[b, b]` and `b` has `[a]`, the copy has two nodes: `A` with
//! `[B, B]`, and `B` with `[A]`.
//!
//! Use `node.borrow()` to read a node and `node.borrow_mut()` to modify it. `Rc::as_ptr(&node)`
//! returns its address, which you can use as a hash map key.
//!
//! How it's tested: the tests cover examples and 500 random graphs, traversed side by side with
//! their copies. The time for a cycle of 32,000 nodes is compared with the time for a short one.
//! The stack is 256 MiB for that test, so recursion is fine.

use std::cell::RefCell;
use std::rc::Rc;

pub type NodeRef<T> = Rc<RefCell<Node<T>>>;

pub struct Node<T> {
    pub value: T,
    pub edges: Vec<NodeRef<T>>,
}

/// Given: creates a node with no edges.
pub fn new_node<T>(value: T) -> NodeRef<T> {
    Rc::new(RefCell::new(Node {
        value,
        edges: Vec::new(),
    }))
}

/// Returns a deep copy of everything reachable from `start`.
pub fn clone_graph<T: Clone + Ord + std::fmt::Debug>(start: &NodeRef<T>) -> NodeRef<T> {
    todo!("step 1: copy a node when you first discover it, and add its edges later")
}

#[cfg(test)]
mod tests;
