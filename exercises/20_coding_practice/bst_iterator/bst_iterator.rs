//! # Binary Search Tree Iterator
//!
//! A client asks for the next twenty keys, starting at a given key, out of millions. Implement
//! `seek`, which positions a cursor in a binary search tree (BST), and the cursor's `next` method.
//! All keys are distinct.
//!
//! 1. The cursor yields keys in ascending order, starting with the first key that is greater than
//!    or equal to `from`.
//! 2. After the last key it returns `None`, and it keeps returning `None` on later calls.
//! 3. `seek` makes at most three comparisons per level of the tree. `next` makes none.
//! 4. The cursor stores one path, not all keys, so it uses O(h) space for a tree of height h. The
//!    limit is 4 KiB of heap memory for a tree with 15 levels.
//!
//! Unlike the well-known problem, this version starts at a given key instead of the smallest one.
//!
//! Example: in `5(3(1, 4), 8)`, a cursor starting at 2 yields 3, 4, 5, 8. Here `a(b, c)` is a node
//! with its two subtrees, and `-` is an empty subtree.
//!
//! Before you start: which of the nodes on the search path to `from` does the cursor still have to
//! yield?
//!
//! How it's tested: the tests cover examples, all tree shapes of up to six nodes with every
//! possible start, and comparison counts and memory use on a balanced tree of 32,767 keys.

/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// A position between two keys of a tree.
pub struct Cursor<'a, T> {
    /// Nodes whose key and right subtree have not been visited yet. The next node is on top.
    stack: Vec<&'a TreeNode<T>>,
}

/// Returns a cursor positioned before the first key that is greater than or equal to `from`.
pub fn seek<'a, T: Ord + std::fmt::Debug>(root: &'a Tree<T>, from: &T) -> Cursor<'a, T> {
    todo!("step 1: search for `from` and push the nodes that must be yielded later")
}

impl<'a, T: std::fmt::Debug> Iterator for Cursor<'a, T> {
    type Item = &'a T;

    fn next(&mut self) -> Option<&'a T> {
        todo!("step 2: pop the next key and push the path to its successor")
    }
}

#[cfg(test)]
mod tests;
