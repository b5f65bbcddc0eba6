//! # Diameter of Binary Tree
//!
//! In a tree-shaped network, the worst latency is between the two nodes that are farthest apart.
//! Write `diameter`, which returns the number of edges on the longest path.
//!
//! 1. A path connects any two nodes along edges without doubling back. It may go up before it goes
//!    down, and it doesn't have to pass through the root.
//! 2. Count edges, not nodes: the path between a node and its child has length 1. An empty tree and
//!    a single node have a diameter of 0.
//! 3. Use a single traversal, and never compute a height twice.
//!
//! Example: in `1(2(4, 5(6, -)), 3)`, the longest path is 6, 5, 2, 1, 3, which has four edges. In
//! this notation, `a(b, c)` is a node with its two subtrees, and `-` is an empty subtree.
//!
//! How it's tested: the tests cover examples for each rule, as well as all 2,056 tree shapes of up
//! to eight nodes, checked against a breadth-first search from every node. On paths with and
//! without a leaf attached to each node, the time for 64,000 levels is compared with the time for a
//! few hundred. The stack is 256 MiB, so recursion is fine.

/// A binary tree. `None` is the empty tree.
pub type Tree<T> = Option<Box<TreeNode<T>>>;

#[derive(Debug)]
pub struct TreeNode<T> {
    pub value: T,
    pub left: Tree<T>,
    pub right: Tree<T>,
}

/// Returns the number of edges on the longest path between two nodes.
pub fn diameter<T: std::fmt::Debug>(root: &Tree<T>) -> usize {
    let mut longest = 0;
    height(root, &mut longest);
    longest
}

/// Returns the number of nodes on the longest downward path. Also updates `longest` if this tree
/// contains a longer path.
fn height<T: std::fmt::Debug>(tree: &Tree<T>, longest: &mut usize) -> usize {
    todo!(
        "step 1: use the two subtree heights to compute this node's height and the path through it"
    )
}

#[cfg(test)]
mod tests;
