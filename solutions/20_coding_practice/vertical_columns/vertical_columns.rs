use counted::CountedBox;
use std::collections::{BTreeMap, VecDeque};

/// A binary tree. `None` is the empty tree.
///
/// A `CountedBox` is a `Box` that counts every access. `node.left` works as usual, and
/// `tree.as_deref()` returns an `Option<&TreeNode<T>>`.
pub type Tree<T> = Option<CountedBox<TreeNode<T>>>;

pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Returns the vertical order traversal: the values in each column.
pub fn columns<T>(root: &Tree<T>) -> Vec<Vec<&T>> {
    let mut found: BTreeMap<isize, Vec<&T>> = BTreeMap::new();
    let mut queue = VecDeque::from([(root, 0)]);
    while let Some((tree, column)) = queue.pop_front() {
        let Some(node) = tree else { continue };
        found.entry(column).or_default().push(&node.value);
        queue.extend([(&node.left, column - 1), (&node.right, column + 1)]);
    }
    found.into_values().collect()
}

#[cfg(test)]
mod tests;
