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

impl Tree<i64> {
    /// Returns whether every key is where a lookup would search for it.
    pub fn is_search_tree(&self) -> bool {
        // Every key fits in 32 bits, so these bounds exclude none of them.
        self.is_between(self.root, i64::MIN, i64::MAX)
    }

    /// Returns whether the subtree is a BST whose keys are all strictly between `low` and `high`.
    fn is_between(&self, at: Option<usize>, low: i64, high: i64) -> bool {
        let Some(index) = at else { return true };
        let node = &self.nodes[index];
        if node.key <= low || node.key >= high {
            return false;
        }

        // Each side tightens one bound and inherits the other, so all ancestors are accounted for.
        self.is_between(node.left, low, node.key) && self.is_between(node.right, node.key, high)
    }
}

#[cfg(test)]
mod tests;
