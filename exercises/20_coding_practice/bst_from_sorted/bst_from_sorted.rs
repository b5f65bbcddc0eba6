//! # Convert Sorted Array to Binary Search Tree
//!
//! You are rebuilding an index from a sorted dump. Inserting the keys one by one would produce a
//! degenerate tree that is effectively a linked list, but sorted input lets you do better. Write
//! `balanced`.
//!
//! 1. An in-order traversal of the tree (left subtree, node, right subtree) must yield the input
//!    list.
//! 2. The tree must have the minimum possible height. `k` levels can hold up to 2^k - 1 nodes.
//! 3. Take O(n log n) time or better. Don't shift the remaining items each time you remove one.
//!
//! Example: `[1, 2, 3, 4, 5]` becomes `3(2(1, -), 5(4, -))`. Other trees with three levels are also
//! correct. In this notation, `a(b, c)` is a node with its two subtrees, and `-` is an empty
//! subtree.
//!
//! How it's tested: the order and height are checked for lists of 0 to 200 items. The time for
//! 64,000 items of 64 bytes each is compared with the time for a short list.

/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Builds a binary search tree of minimum height from sorted items.
pub fn balanced<T: Clone + std::fmt::Debug>(sorted: Vec<T>) -> Tree<T> {
    build(&sorted)
}

/// Builds the subtree that holds these items.
fn build<T: Clone + std::fmt::Debug>(items: &[T]) -> Tree<T> {
    todo!("step 1: which item is the root, and which items go on each side of it?")
}

#[cfg(test)]
mod tests;
