//! # Delete Node in a BST
//!
//! When a record is deleted, its key has to be removed from the binary search tree (BST). A leaf is
//! easy to remove, but a node with two children needs a replacement. Implement `delete`. All keys
//! are distinct.
//!
//! 1. Remove the key and return it. If the key is not in the tree, return `None` and change
//!    nothing.
//! 2. Afterward, the tree is a valid BST that contains all the other keys. Any such tree is
//!    accepted.
//! 3. A call makes at most four comparisons per level of the tree.
//!
//! Unlike the well-known problem, this version returns the removed key instead of the new root.
//!
//! Example: deleting 5 from `5(3, 8(6(-, 7), 9))` may produce `6(3, 8(7, 9))`. Here `a(b, c)` is a
//! node with its two subtrees, and `-` is an empty subtree.
//!
//! Before you start: which keys could replace the deleted one without violating the BST property?
//!
//! How it's tested: the tests cover examples, deleting each key from every tree shape with up to
//! six nodes, random trees that are emptied one key at a time, and comparison counts on a tree of
//! 4,095 keys. The tests use a large stack, so recursion is fine.

/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Removes `key` from the tree and returns it.
pub fn delete<T: Ord + Clone + std::fmt::Debug>(root: &mut Tree<T>, key: &T) -> Option<T> {
    todo!("step 1: find the node, remove its key and reconnect the tree")
}

#[cfg(test)]
mod tests;
