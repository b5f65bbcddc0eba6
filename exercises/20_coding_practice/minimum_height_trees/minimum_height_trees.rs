//! # Minimum Height Trees
//!
//! The switches of a network form a tree. A broadcast should start at a switch from which it
//! reaches all the others in as few hops as possible. Implement `min_height_roots`.
//!
//! 1. The nodes are numbered from 0 to `n - 1`, and the undirected `edges` connect them without a
//!    cycle. `n` may be 0 or 1.
//! 2. A node's height is its distance, in edges, to the node that is farthest from it. Return all
//!    nodes with the minimum height, in any order.
//! 3. Take O(n) time.
//!
//! Example: nodes 1 and 3 have height 2, and all others have height 3, so the result is `[1, 3]`.
//!
//! ```text
//! 0 --- 3 --- 1 --- 4
//!       |
//!       2
//! ```
//!
//! How it's tested: the tests cover examples; all trees with up to six nodes and random larger
//! ones, checked against a search from every node; and a long path and a large star, timed against
//! small trees of the same shape. Those tests have enough stack for recursion.

/// Returns the nodes whose greatest distance to any node is smallest, in any order.
pub fn min_height_roots(n: usize, edges: &[(usize, usize)]) -> Vec<usize> {
    todo!("step 1: find the roots that give the minimum height")
}

#[cfg(test)]
mod tests;
