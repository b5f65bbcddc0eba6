use std::collections::VecDeque;

/// A binary tree whose links are indexes into `nodes`.
pub struct Tree<K> {
    pub nodes: Vec<Node<K>>,
    pub root: Option<usize>,
}

pub struct Node<K> {
    pub key: K,
    pub left: Option<usize>,
    pub right: Option<usize>,
}

impl<K> Tree<K> {
    /// Returns the keys on each level, from the root down and from left to right.
    pub fn levels(&self) -> Vec<Vec<&K>> {
        let mut levels = Vec::new();
        let mut queue = VecDeque::new();
        if let Some(root) = self.root {
            queue.push_back(root);
        }

        while !queue.is_empty() {
            // Read the length before the loop, because the children it adds belong to the next level.
            let width = queue.len();
            let mut level = Vec::new();
            for _ in 0..width {
                let index = queue.pop_front().expect("the queue holds the whole level");
                let node = &self.nodes[index];
                level.push(&node.key);

                if let Some(left) = node.left {
                    queue.push_back(left);
                }
                if let Some(right) = node.right {
                    queue.push_back(right);
                }
            }
            levels.push(level);
        }

        levels
    }
}

#[cfg(test)]
mod tests;
