/// A node of a tree whose nodes are generated on demand.
pub trait LazyTree: Sized {
    /// Returns the left and right children.
    fn children(&self) -> (Option<Self>, Option<Self>);
}

/// Returns the minimum depth: the number of nodes on the shortest path from the root to a leaf.
pub fn nearest_leaf<N: LazyTree + std::fmt::Debug>(root: N) -> usize {
    let mut level = vec![root];
    let mut depth = 1;
    loop {
        let mut next = Vec::new();
        for node in level {
            let (left, right) = node.children();

            // No earlier level had a leaf, so the first one on this level is the nearest.
            if left.is_none() && right.is_none() {
                return depth;
            }

            if let Some(child) = left {
                next.push(child);
            }
            if let Some(child) = right {
                next.push(child);
            }
        }
        level = next;
        depth += 1;
    }
}

#[cfg(test)]
mod tests;
