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
    let mut deepest = None;
    count(root, a, b, &mut deepest);
    deepest
}

/// Counts how many of the two values are in this tree. The first node to reach 2 is stored in
/// `deepest`.
fn count<'a, T: PartialEq>(tree: &'a Tree<T>, a: &T, b: &T, deepest: &mut Option<&'a T>) -> u8 {
    let Some(node) = tree else { return 0 };
    let here = u8::from(node.value == *a) + u8::from(node.value == *b);
    let found = here + count(&node.left, a, b, deepest) + count(&node.right, a, b, deepest);
    if found == 2 && deepest.is_none() {
        *deepest = Some(&node.value);
    }
    found
}

#[cfg(test)]
mod tests;
