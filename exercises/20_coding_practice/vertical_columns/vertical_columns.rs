//! # Binary Tree Vertical Order Traversal
//!
//! A tree is drawn on graph paper, and a report lists its values column by column. Implement
//! `columns`.
//!
//! 1. A left child is one column to the left of its parent, and a right child is one column to the
//!    right.
//! 2. Return the columns from left to right. No column is empty, and the empty tree has no columns.
//! 3. Within a column, list the values from top to bottom.
//! 4. Nodes in the same column and level appear in their order within that level: a node in a left
//!    subtree comes before a node in the right subtree. Values don't affect the order.
//! 5. Make at most `50 n` node accesses for `n` nodes.
//!
//! Example: `1(2(-, 9), 3(4, -))` returns `[[2], [1, 9, 4], [3]]`. Here `a(b, c)` is a node with
//! its two subtrees, and `-` is an empty subtree.
//!
//! Before you start: which traversal visits the nodes in the order that rules 3 and 4 require?
//!
//! How it's tested: the tests cover examples, all tree shapes of up to seven nodes, larger random
//! trees, and node accesses on skewed trees of 2,000 nodes. The tests use a large stack, so
//! recursion is fine.

use counted::CountedBox;

/// A binary tree. `None` is the empty tree.
///
/// A `CountedBox` is a `Box` that counts every access. `node.left` works as usual, and
/// `tree.as_deref()` returns an `Option<&TreeNode<T>>`.
pub type Tree<T> = Option<CountedBox<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Returns the vertical order traversal: the values in each column.
pub fn columns<T: std::fmt::Debug>(root: &Tree<T>) -> Vec<Vec<&T>> {
    todo!("step 1: traverse the tree and track each node's column")
}

#[cfg(test)]
mod tests;
