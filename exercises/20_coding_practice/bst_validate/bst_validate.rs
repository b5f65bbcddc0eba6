//! # Validate Binary Search Tree
//!
//! An integrity check reports that a binary search tree (BST) is corrupt. To repair it, you need
//! more than a yes or no: you need the misplaced key and the key it conflicts with. Implement
//! `first_misplaced`.
//!
//! 1. A node conflicts with an ancestor if it is in that ancestor's left subtree and is not
//!    smaller, or in its right subtree and is not larger. Equal keys therefore conflict.
//! 2. Find the first node in pre-order that conflicts with any ancestor. Return its key and the key
//!    of the nearest ancestor it conflicts with.
//! 3. If there is no conflict, return `None`. This includes the empty tree.
//! 4. Run in O(n) time: at most `4 n` comparisons for `n` nodes.
//!
//! Unlike the well-known problem, this version returns the conflicting keys instead of a boolean.
//!
//! Example: in `5(2, 8(4, 9))`, the 4 is a valid left child of 8, but it is in the right subtree
//! of 5. The result is `Some((&4, &5))`. Here `a(b, c)` is a node with its two subtrees, and `-` is
//! an empty subtree.
//!
//! Before you start: if all of a node's ancestors are valid, which two of them matter?
//!
//! How it's tested: the tests cover examples of each rule, all trees of up to four nodes with four
//! possible keys, larger random trees, and comparison counts on skewed trees of 2,000 nodes. The
//! tests use a large stack, so recursion is fine.

/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Returns the first misplaced key and the nearest ancestor key that it conflicts with.
pub fn first_misplaced<T: Ord + std::fmt::Debug>(root: &Tree<T>) -> Option<(&T, &T)> {
    todo!("step 1: traverse in pre-order and pass down the bounds for each subtree")
}

#[cfg(test)]
mod tests;
