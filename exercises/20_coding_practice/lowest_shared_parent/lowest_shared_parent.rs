//! # Lowest Common Ancestor of a Binary Tree
//!
//! When two machines fail together, the first suspect is the lowest switch above both of them:
//! their lowest common ancestor (LCA). Implement `shared_parent`. The values in the tree are
//! distinct and in no particular order.
//!
//! 1. Return the value of the deepest node whose subtree contains both `a` and `b`.
//! 2. A node is part of its own subtree, so the result may be `a` or `b`. The two values may be
//!    equal.
//! 3. Both values are always in the tree. The result is an `Option` so that a recursive call can
//!    report a subtree that contains neither.
//! 4. Run in O(n) time: at most `8 n` comparisons for `n` nodes.
//!
//! Example: in `1(2(4, 5), 3)`, the LCA of 4 and 5 is 2, the LCA of 4 and 3 is 1, and the LCA of 2
//! and 5 is 2. Here `a(b, c)` is a node with its two subtrees, and `-` is an empty subtree.
//!
//! Before you start: what does a node need to know from its children to tell whether it is the LCA?
//!
//! How it's tested: the tests cover examples, all pairs in all tree shapes of up to six nodes, and
//! comparison counts on skewed trees of 2,000 nodes. The tests use a large stack, so recursion is
//! fine.

/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Returns the value of the lowest common ancestor (LCA): the deepest node whose subtree contains
/// both values.
pub fn shared_parent<'a, T: PartialEq + std::fmt::Debug>(
    root: &'a Tree<T>,
    a: &T,
    b: &T,
) -> Option<&'a T> {
    todo!("step 1: have each subtree report what it found")
}

#[cfg(test)]
mod tests;
