use counted::CountedBox;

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

/// Returns the values that are `k` edges away from `from`, in any order.
pub fn at_distance(root: &Tree<i64>, from: i64, k: usize) -> Vec<i64> {
    let mut found = Vec::new();
    search(root, from, k, &mut found);

    found
}

/// Returns the depth of `from` in this tree. If it is present, adds this tree's results to `found`.
fn search(tree: &Tree<i64>, from: i64, k: usize, found: &mut Vec<i64>) -> Option<usize> {
    let node = tree.as_ref()?;
    if node.value == from {
        collect(tree, k, found);
        return Some(0);
    }
    for (side, other) in [(&node.left, &node.right), (&node.right, &node.left)] {
        if let Some(depth) = search(side, from, k, found) {
            match k.checked_sub(depth + 1) {
                Some(0) => found.push(node.value),
                Some(rest) => collect(other, rest - 1, found),
                None => {}
            }
            return Some(depth + 1);
        }
    }
    None
}

/// Adds the values at this depth of the tree.
fn collect(tree: &Tree<i64>, depth: usize, found: &mut Vec<i64>) {
    let Some(node) = tree else { return };
    if depth == 0 {
        found.push(node.value);
    } else {
        collect(&node.left, depth - 1, found);
        collect(&node.right, depth - 1, found);
    }
}

#[cfg(test)]
mod tests;
