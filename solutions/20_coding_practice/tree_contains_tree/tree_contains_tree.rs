/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Returns whether two trees have the same values and shape.
fn same<T: PartialEq>(a: &Tree<T>, b: &Tree<T>) -> bool {
    match (a, b) {
        (None, None) => true,
        (Some(a), Some(b)) => {
            a.value == b.value && same(&a.left, &b.left) && same(&a.right, &b.right)
        }
        _ => false,
    }
}

/// Returns whether some subtree of `big` equals `small`.
pub fn contains<T: PartialEq>(big: &Tree<T>, small: &Tree<T>) -> bool {
    if same(big, small) {
        return true;
    }

    // A failed match says nothing about the subtrees, so start over with all of `small` in each.
    match big {
        Some(node) => contains(&node.left, small) || contains(&node.right, small),
        None => false,
    }
}

#[cfg(test)]
mod tests;
