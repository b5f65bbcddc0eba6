/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Mirrors the tree in place.
pub fn invert<T>(root: &mut Tree<T>) {
    if let Some(node) = root {
        // The swap moves two whole subtrees, but each of them still has to be mirrored.
        std::mem::swap(&mut node.left, &mut node.right);
        invert(&mut node.left);
        invert(&mut node.right);
    }
}

#[cfg(test)]
mod tests;
