//! # House Robber III
//!
//! Your machines form a tree, and restarting each one has some benefit. A machine and its parent
//! must never be down at the same time. What is the maximum total benefit from one round of
//! restarts? Implement `best_total`.
//!
//! 1. Return the maximum sum of a set of nodes that never includes both a node and its parent.
//!    Return 0 for the empty tree.
//! 2. Values range from 0 to `u32::MAX` and may repeat. Sums may be larger.
//! 3. Run in O(n) time: at most `50 n` node accesses for `n` nodes.
//!
//! Example: `1(5, 1(-, 4))` returns 9, by choosing 5 and 4. Here `a(b, c)` is a node with its two
//! subtrees, and `-` is an empty subtree.
//!
//! Before you start: why isn't each child's best total enough information for the parent?
//!
//! How it's tested: the tests cover examples; 500 random trees, checked against all subsets; and
//! node accesses on skewed trees of 2,000 nodes. The tests use a large stack, so recursion is fine.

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

/// Returns the sum of a maximum-weight independent set, in which no node is the parent of another.
pub fn best_total(root: &Tree<i64>) -> i64 {
    todo!("step 1: have each subtree return everything its parent needs in order to choose")
}

#[cfg(test)]
mod tests;
