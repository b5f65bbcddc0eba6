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

/// Returns the sum of a maximum-weight independent set, in which no node is the parent of another.
pub fn best_total(root: &Tree<i64>) -> i64 {
    totals(root).best
}

#[derive(Clone, Copy, Default)]
struct Totals {
    best: i64,
    without_root: i64,
}

fn totals(tree: &Tree<i64>) -> Totals {
    let Some(node) = tree else {
        return Totals::default();
    };
    let (left, right) = (totals(&node.left), totals(&node.right));
    let with_root = node.value + left.without_root + right.without_root;
    let without_root = left.best + right.best;
    Totals {
        best: with_root.max(without_root),
        without_root,
    }
}

#[cfg(test)]
mod tests;
