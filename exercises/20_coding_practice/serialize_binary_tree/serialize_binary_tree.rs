//! # Serialize and Deserialize Binary Tree
//!
//! A service caches decision trees as strings. Design a format, and implement `serialize` and
//! `deserialize`.
//!
//! 1. Deserializing a serialized tree returns a tree with the same shape and values. The values can
//!    be any `i64` and may repeat, and the tree may be empty.
//! 2. The tests only pass `deserialize` strings that your `serialize` produced. If you detect an
//!    invalid string, return `Err(ParseError)`.
//! 3. The string has at most `32 (n + 1)` bytes for n nodes, whatever the shape of the tree.
//! 4. Both functions take O(n) time.
//!
//! Example: a root of 5 with a left child of 5 and a root of 5 with a right child of 5 are
//! different trees, so they need different strings.
//!
//! How it's tested: the tests cover round trips for all shapes of up to six nodes, and for deep and
//! wide trees of up to 128,000 nodes, whose time is compared with that of small ones. The stack is
//! 256 MiB for those, so recursion is fine.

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
    todo!("step 2: parse your format")
}

#[cfg(test)]
mod tests;
