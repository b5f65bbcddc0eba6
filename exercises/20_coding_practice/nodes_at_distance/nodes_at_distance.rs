//! # All Nodes Distance K in Binary Tree
//!
//! A failure spreads through a tree-shaped network, both up and down, at one edge per second. Which
//! nodes does it reach after exactly `k` seconds? Implement `at_distance`. The values are distinct
//! and in no particular order.
//!
//! 1. Return the values that are exactly `k` edges away from the node `from`. A path may go up and
//!    then down, but it never uses an edge twice.
//! 2. The values may be in any order.
//! 3. `from` is always in the tree. For `k = 0`, the result contains only `from`.
//! 4. `k` is at most 100,000. Make at most `50 n` node accesses for `n` nodes.
//!
//! Example: in `1(2(4, 5), 3)`, the nodes two edges away from 4 are `[1, 5]`. Here `a(b, c)` is a
//! node with its two subtrees, and `-` is an empty subtree.
//!
//! Before you start: an ancestor is `d` edges above `from`. How deep do you have to search in its
//! other subtree?
//!
//! How it's tested: the tests cover examples, every start and distance in all tree shapes of up to
//! six nodes, and node accesses on skewed trees of 2,000 nodes. The tests use a large stack, so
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

/// Returns the values that are `k` edges away from `from`, in any order.
pub fn at_distance(root: &Tree<i64>, from: i64, k: usize) -> Vec<i64> {
    todo!(
        "step 1: find `from`, then collect from its subtree, its ancestors and their other subtrees"
    )
}

#[cfg(test)]
mod tests;
