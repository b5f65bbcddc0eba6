/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Returns the value of the lowest common ancestor (LCA): the deepest node whose subtree contains
/// both values.
pub fn shared_parent<'a, T: PartialEq>(root: &'a Tree<T>, a: &T, b: &T) -> Option<&'a T> {
    let node = root.as_ref()?;

    // If the other value is below this node, this node is the LCA, so there is no need to look.
    if node.value == *a || node.value == *b {
        return Some(&node.value);
    }

    let left = shared_parent(&node.left, a, b);
    let right = shared_parent(&node.right, a, b);
    match (left, right) {
        (Some(_), Some(_)) => Some(&node.value),
        (found, None) | (None, found) => found,
    }
}

#[cfg(test)]
mod tests;
