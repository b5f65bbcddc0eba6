//! # Minimum Depth of an Infinite Binary Tree
//!
//! A crawler follows links through a tree of pages that are generated on demand, and some branches
//! are infinite. It is looking for the nearest page with no links. Write `nearest_leaf`.
//!
//! 1. Return the number of nodes on the shortest path from the root to a leaf, counting both ends.
//!    For a root with no children, return 1.
//! 2. A leaf has no children. A node with one child is not a leaf.
//! 3. Some branches are infinite, but there is always a leaf, and you must find it.
//! 4. `children` is computed on demand and is expensive. If the nearest leaf is on level `d`, call
//!    it fewer than 2^(d + 1) times. The root is on level 1.
//!
//! Example: the root has an infinite left branch and a right child with no children. The result is
//! 2.
//!
//! How it's tested: the tests cover examples for each rule, as well as all 625 tree shapes of one
//! to seven nodes, checked against a list of their leaves. Other tests use infinite branches on
//! either side, and a tree in which every node has two children except for one node on level 16. A
//! test fails as soon as you exceed the call limit. The stack is 256 MiB.

/// A node of a tree whose nodes are generated on demand.
pub trait LazyTree: Sized {
    /// Returns the left and right children.
    fn children(&self) -> (Option<Self>, Option<Self>);
}

/// Returns the minimum depth: the number of nodes on the shortest path from the root to a leaf.
pub fn nearest_leaf<N: LazyTree + std::fmt::Debug>(root: N) -> usize {
    todo!("step 1: in which traversal order is the first leaf you find the nearest one?")
}

#[cfg(test)]
mod tests;
