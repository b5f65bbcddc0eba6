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

// ---------------------------------------------------------------------------------------------
// Node, left, right

impl<K> Tree<K> {
    pub fn pre_order(&self) -> PreOrder<'_, K> {
        PreOrder {
            tree: self,
            stack: Vec::from_iter(self.root),
        }
    }
}

/// The stack holds the roots of the unvisited subtrees, with the next one on top.
pub struct PreOrder<'a, K> {
    tree: &'a Tree<K>,
    stack: Vec<usize>,
}

impl<'a, K> Iterator for PreOrder<'a, K> {
    type Item = &'a K;

    fn next(&mut self) -> Option<&'a K> {
        let node = &self.tree.nodes[self.stack.pop()?];

        // A stack is last in, first out, so push the right child first to visit the left one first.
        // Extending with `None` pushes nothing.
        self.stack.extend(node.right);
        self.stack.extend(node.left);
        Some(&node.key)
    }
}

// ---------------------------------------------------------------------------------------------
// Left, node, right

impl<K> Tree<K> {
    pub fn in_order(&self) -> InOrder<'_, K> {
        let mut traversal = InOrder {
            tree: self,
            stack: vec![],
        };
        traversal.descend(self.root);
        traversal
    }
}

/// The stack holds the nodes whose left subtree is in progress or finished, with the deepest on
/// top.
pub struct InOrder<'a, K> {
    tree: &'a Tree<K>,
    stack: Vec<usize>,
}

impl<K> InOrder<'_, K> {
    /// Descends to the leftmost node of a subtree.
    fn descend(&mut self, mut current: Option<usize>) {
        while let Some(id) = current {
            self.stack.push(id);
            current = self.tree.nodes[id].left;
        }
    }
}

impl<'a, K> Iterator for InOrder<'a, K> {
    type Item = &'a K;

    fn next(&mut self) -> Option<&'a K> {
        let node = &self.tree.nodes[self.stack.pop()?];

        // The left subtree is finished. The right one comes next, starting at its leftmost node.
        self.descend(node.right);
        Some(&node.key)
    }
}

// ---------------------------------------------------------------------------------------------
// Left, right, node

impl<K> Tree<K> {
    pub fn post_order(&self) -> PostOrder<'_, K> {
        let mut traversal = PostOrder {
            tree: self,
            stack: vec![],
        };
        traversal.descend(self.root);
        traversal
    }
}

/// The stack holds the path from the root to the next node.
pub struct PostOrder<'a, K> {
    tree: &'a Tree<K>,
    stack: Vec<usize>,
}

impl<K> PostOrder<'_, K> {
    /// Descends to the first leaf of a subtree.
    fn descend(&mut self, mut current: Option<usize>) {
        while let Some(id) = current {
            self.stack.push(id);
            let node = &self.tree.nodes[id];
            // A node comes after its right subtree too, so go right if there is no left child.
            current = node.left.or(node.right);
        }
    }
}

impl<'a, K> Iterator for PostOrder<'a, K> {
    type Item = &'a K;

    fn next(&mut self) -> Option<&'a K> {
        let id = self.stack.pop()?;

        // After a left child, the parent must wait for its right subtree. After a right child, the
        // parent is next, and it is already on top of the stack.
        if let Some(&parent) = self.stack.last() {
            let parent = &self.tree.nodes[parent];
            if parent.left == Some(id) {
                self.descend(parent.right);
            }
        }
        Some(&self.tree.nodes[id].key)
    }
}

#[cfg(test)]
mod tests;
