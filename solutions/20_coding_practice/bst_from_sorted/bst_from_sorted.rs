/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Builds a binary search tree of minimum height from sorted items.
pub fn balanced<T: Clone>(sorted: Vec<T>) -> Tree<T> {
    build(&sorted)
}

/// Builds the subtree that holds these items.
fn build<T: Clone>(items: &[T]) -> Tree<T> {
    if items.is_empty() {
        return None;
    }

    // With the middle item as the root, the sizes of the two subtrees differ by at most one.
    let middle = items.len() / 2;
    Some(Box::new(TreeNode {
        value: items[middle].clone(),
        left: build(&items[..middle]),
        right: build(&items[middle + 1..]),
    }))
}

#[cfg(test)]
mod tests;
