//! # Invert Binary Tree
//!
//! A user interface displays a hierarchy from left to right, but right-to-left languages need the
//! mirror image. Write `invert`, which mirrors a binary tree in place.
//!
//! 1. Swap the left and right subtrees of every node, at every level.
//! 2. Every node keeps its value, and no node is lost or duplicated. Inverting twice restores the
//!    original tree.
//! 3. An empty tree stays empty.
//!
//! Example: `4(2(1, 3), 6(-, 7))` becomes `4(6(7, -), 2(3, 1))`. In this notation, `a(b, c)` is a
//! node with its two subtrees, `-` is an empty subtree, and a leaf is written as just its value.
//!
//! How it's tested: the tests cover examples for each rule, as well as all 197 tree shapes of up to
//! six nodes, with each node checked at its mirrored position. Other trees are a single path of
//! 100,000 nodes. The stack is 256 MiB, so recursion is fine.

/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Mirrors the tree in place.
pub fn invert<T: std::fmt::Debug>(root: &mut Tree<T>) {
    todo!("step 1: what do you do at one node, and what do you do with its two subtrees?")
}

#[cfg(test)]
mod tests;
