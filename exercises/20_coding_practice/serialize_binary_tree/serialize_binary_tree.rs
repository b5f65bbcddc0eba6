//! # Serialize and Deserialize Binary Tree
//!
//! A service caches decision trees as strings, and a cache entry may be truncated or corrupted.
//! Design a format, and implement `serialize` and `deserialize`.
//!
//! 1. Deserializing a serialized tree returns a tree with the same shape and values. The values can
//!    be any `i64` and may repeat, and the tree may be empty.
//! 2. `deserialize` returns `Err(ParseError)` for every string that `serialize` can't produce, and
//!    it never panics. In other words, if it accepts a string, serializing the result returns
//!    exactly that string.
//! 3. The string has at most `32 (n + 1)` bytes for n nodes, whatever the shape of the tree.
//! 4. Both functions take O(n) time.
//!
//! Unlike the well-known problem, this version must also detect an invalid string.
//!
//! Example: a root of 5 with a left child of 5 and a root of 5 with a right child of 5 are
//! different trees, so they need different strings.
//!
//! How it's tested: the tests cover round trips for all shapes of up to six nodes; truncated,
//! extended and randomly edited strings; and deep and wide trees of at least 100,000 nodes, with a
//! two-second CPU time limit each. The stack is 256 MiB for those, so recursion is fine.

/// A binary tree. `None` is the empty tree.
pub type Tree = Option<Box<TreeNode>>;

/// A value and its two subtrees.
#[derive(Debug, PartialEq)]
pub struct TreeNode {
    pub value: i64,
    pub left: Tree,
    pub right: Tree,
}

/// The string is not a serialized tree.
#[derive(Debug, PartialEq)]
pub struct ParseError;

/// Converts a tree to a string.
pub fn serialize(root: &Tree) -> String {
    todo!("step 1: write the tree in a format of your choice")
}

/// Rebuilds a tree from the output of `serialize`.
pub fn deserialize(text: &str) -> Result<Tree, ParseError> {
    todo!("step 2: parse your format, and reject everything else")
}

#[cfg(test)]
mod tests;
