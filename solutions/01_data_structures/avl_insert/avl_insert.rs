use std::cmp::Ordering;

/// A map that keeps its keys sorted.
pub struct OrderedMap<K, V> {
    root: Link<K, V>,
    len: usize,
}

type Link<K, V> = Option<Box<Node<K, V>>>;

struct Node<K, V> {
    key: K,
    value: V,
    /// The height of the subtree rooted at this node. A leaf has height 1.
    height: usize,
    /// The subtree with the smaller keys.
    left: Link<K, V>,
    /// The subtree with the larger keys.
    right: Link<K, V>,
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// Creates an empty map.
    pub fn new() -> Self {
        OrderedMap { root: None, len: 0 }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the value for a key.
    pub fn get(&self, key: &K) -> Option<&V> {
        let mut link = &self.root;
        while let Some(node) = link {
            link = match key.cmp(&node.key) {
                Ordering::Less => &node.left,
                Ordering::Greater => &node.right,
                Ordering::Equal => return Some(&node.value),
            };
        }
        None
    }

    /// Stores a value and returns the key's previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let old = insert(&mut self.root, key, value);
        if old.is_none() {
            self.len += 1;
        }
        old
    }
}

/// Returns the height stored in a subtree's root, or 0 for an empty subtree.
fn height<K, V>(link: &Link<K, V>) -> usize {
    link.as_ref().map_or(0, |node| node.height)
}

impl<K, V> Node<K, V> {
    /// Recomputes the height from the children's heights.
    fn refresh(&mut self) {
        self.height = 1 + height(&self.left).max(height(&self.right));
    }
}

/// Rotates left: the right child becomes the root, and the old root becomes its left child.
fn rotate_left<K, V>(link: &mut Link<K, V>) {
    let Some(mut root) = link.take() else { return };
    let Some(mut child) = root.right.take() else {
        *link = Some(root);
        return;
    };

    // The middle subtree's keys lie between the two nodes, so it moves to the old root.
    root.right = child.left.take();

    // The old root is now a child, so update its height first.
    root.refresh();
    child.left = Some(root);
    child.refresh();
    *link = Some(child);
}

/// Rotates right: the left child becomes the root, and the old root becomes its right child.
fn rotate_right<K, V>(link: &mut Link<K, V>) {
    let Some(mut root) = link.take() else { return };
    let Some(mut child) = root.left.take() else {
        *link = Some(root);
        return;
    };

    // This mirrors `rotate_left`, including the order of the height updates.
    root.left = child.right.take();
    root.refresh();
    child.right = Some(root);
    child.refresh();
    *link = Some(child);
}

/// Refreshes a root whose subtrees are balanced, and rotates if their heights differ by two.
fn rebalance<K, V>(link: &mut Link<K, V>) {
    let Some(node) = link else { return };
    let left_height = height(&node.left);
    let right_height = height(&node.right);

    if left_height > right_height + 1 {
        // In the left-right case, a single rotation would only move the imbalance to the other
        // side. Rotating the child first turns it into the left-left case.
        if let Some(child) = &node.left
            && height(&child.right) > height(&child.left)
        {
            rotate_left(&mut node.left);
        }
        rotate_right(link);
    } else if right_height > left_height + 1 {
        // Likewise, turn the right-left case into the right-right case first.
        if let Some(child) = &node.right
            && height(&child.left) > height(&child.right)
        {
            rotate_right(&mut node.right);
        }
        rotate_left(link);
    } else {
        node.refresh();
    }
}

/// Inserts a value into a subtree and keeps it balanced.
fn insert<K: Ord, V>(link: &mut Link<K, V>, key: K, value: V) -> Option<V> {
    let Some(node) = link else {
        *link = Some(Box::new(Node {
            key,
            value,
            height: 1,
            left: None,
            right: None,
        }));
        return None;
    };

    let old = match key.cmp(&node.key) {
        Ordering::Less => insert(&mut node.left, key, value),
        Ordering::Greater => insert(&mut node.right, key, value),
        Ordering::Equal => Some(std::mem::replace(&mut node.value, value)),
    };

    // Any ancestor of the new node may have grown, so rebalance each one as the recursion unwinds.
    rebalance(link);
    old
}

impl<K, V> OrderedMap<K, V> {
    /// Provided. Iterates over the entries in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        let mut link = &self.root;
        let mut path: Vec<&Node<K, V>> = Vec::new();
        std::iter::from_fn(move || {
            while let Some(node) = link {
                path.push(node);
                link = &node.left;
            }
            let node = path.pop()?;
            link = &node.right;
            Some((&node.key, &node.value))
        })
    }

    /// Provided. Computes the height with a level order traversal.
    pub fn height(&self) -> usize {
        let mut level: Vec<&Node<K, V>> = self.root.as_deref().into_iter().collect();
        let mut height = 0;
        while !level.is_empty() {
            height += 1;
            let children = level.iter().flat_map(|node| [&node.left, &node.right]);
            level = children.filter_map(|link| link.as_deref()).collect();
        }
        height
    }
}

impl<K: Ord, V> Default for OrderedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

#[cfg(test)]
mod tests;
