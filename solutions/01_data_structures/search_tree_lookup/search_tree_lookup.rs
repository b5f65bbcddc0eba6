use std::cmp::Ordering;

/// Provided. A binary search tree.
pub struct Tree<K> {
    pub nodes: Vec<Node<K>>,
    pub root: Option<usize>,
}

/// Provided. Smaller keys are in the left subtree, and larger keys are in the right.
pub struct Node<K> {
    pub key: K,
    pub left: Option<usize>,
    pub right: Option<usize>,
}

impl<K: Ord> Tree<K> {
    /// Returns the index in `nodes` of the node with this key.
    pub fn find(&self, key: &K) -> Option<usize> {
        let mut index = self.root?;
        loop {
            let node = &self.nodes[index];
            index = match key.cmp(&node.key) {
                Ordering::Less => node.left?,
                Ordering::Equal => return Some(index),
                Ordering::Greater => node.right?,
            };
        }
    }

    /// Returns the smallest key that is larger than `key`.
    pub fn next_after(&self, key: &K) -> Option<&K> {
        let mut successor = None;
        let mut link = self.root;
        while let Some(index) = link {
            let node = &self.nodes[index];
            if node.key > *key {
                // This key is the best candidate so far. A closer one can only be to its left.
                successor = Some(&node.key);
                link = node.left;
            } else {
                link = node.right;
            }
        }
        successor
    }
}

#[cfg(test)]
mod tests;
