use counted::CountedBox;
use std::cmp::Ordering;

/// A map that keeps its keys sorted.
pub struct OrderedMap<K, V> {
    root: Link<K, V>,
}

type Link<K, V> = Option<CountedBox<Node<K, V>>>;

struct Node<K, V> {
    key: K,
    value: V,
    /// The height of the subtree rooted at this node.
    height: usize,
    /// The number of entries in that subtree.
    size: usize,
    left: Link<K, V>,
    right: Link<K, V>,
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// Removes an entry and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        remove(&mut self.root, key)
    }
}

/// Removes the node with the smallest key from a subtree and keeps the subtree balanced.
fn take_first<K, V>(link: &mut Link<K, V>) -> Option<CountedBox<Node<K, V>>> {
    let node = link.as_mut()?;
    if node.left.is_none() {
        // The smallest node has no left child, but its right subtree must stay in the tree.
        let mut first = link.take()?;
        *link = first.right.take();
        return Some(first);
    }

    let first = take_first(&mut node.left);
    rebalance(link);
    first
}

/// Removes a subtree's root and replaces it with its in-order successor, if there is one.
fn take_root<K, V>(link: &mut Link<K, V>) -> Option<V> {
    let mut root = link.take()?.into_inner();
    *link = match take_first(&mut root.right) {
        // The successor's key is larger than every key on the left and smaller than the rest on the
        // right, so it can adopt both subtrees.
        Some(mut successor) => {
            successor.left = root.left;
            successor.right = root.right;
            Some(successor)
        }
        None => root.left,
    };
    Some(root.value)
}

/// Removes a key from a subtree and keeps the subtree balanced.
fn remove<K: Ord, V>(link: &mut Link<K, V>, key: &K) -> Option<V> {
    let node = link.as_mut()?;
    let value = match key.cmp(&node.key) {
        Ordering::Less => remove(&mut node.left, key),
        Ordering::Greater => remove(&mut node.right, key),
        Ordering::Equal => take_root(link),
    };

    // Unlike an insertion, a removal may need a rotation at every level. `rebalance` also updates
    // the sizes along the path.
    rebalance(link);
    value
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// Returns the number of keys smaller than `key`.
    pub fn rank(&self, key: &K) -> usize {
        let mut rank = 0;
        let mut link = &self.root;
        while let Some(node) = link {
            // Dereference the `CountedBox` once, because every access is counted.
            let node: &Node<K, V> = node;
            if node.key < *key {
                // This node and its whole left subtree are smaller, so count them without a visit.
                rank += size(&node.left) + 1;
                link = &node.right;
            } else {
                link = &node.left;
            }
        }
        rank
    }

    /// Returns the entry that has exactly `i` smaller keys.
    pub fn select(&self, mut i: usize) -> Option<(&K, &V)> {
        let mut link = &self.root;
        while let Some(node) = link {
            let node: &Node<K, V> = node;
            let left_size = size(&node.left);
            match i.cmp(&left_size) {
                Ordering::Less => link = &node.left,
                Ordering::Equal => return Some((&node.key, &node.value)),
                Ordering::Greater => {
                    // Make `i` relative to the right subtree by skipping the left one and this
                    // node.
                    i -= left_size + 1;
                    link = &node.right;
                }
            }
        }
        None
    }
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// Iterates in order over the entries whose keys are at least `from` and less than `to`.
    pub fn range<'a>(&'a self, from: &K, to: &'a K) -> Range<'a, K, V> {
        // Only find the first entry here. The iterator does the rest on demand.
        let mut path = Vec::new();
        let mut link = &self.root;
        while let Some(node) = link {
            let node: &Node<K, V> = node;
            if node.key < *from {
                // This node and its left subtree come before the range.
                link = &node.right;
            } else {
                path.push(node);
                link = &node.left;
            }
        }
        Range { path, to }
    }
}

/// An iterator over a range of entries. You may add or change fields.
pub struct Range<'a, K, V> {
    /// A stack of pending nodes. Each one is yielded before its right subtree.
    path: Vec<&'a Node<K, V>>,
    to: &'a K,
}

impl<'a, K: Ord, V> Iterator for Range<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<(&'a K, &'a V)> {
        let node = self.path.pop()?;
        if node.key >= *self.to {
            self.path.clear();
            return None;
        }

        // The next entry is the leftmost node of the right subtree, or else the nearest pending
        // ancestor.
        let mut link = &node.right;
        while let Some(descendant) = link {
            let descendant: &Node<K, V> = descendant;
            self.path.push(descendant);
            link = &descendant.left;
        }

        Some((&node.key, &node.value))
    }
}

// ---------------------------------------------------------------------------------------------
// Given: the tree from the previous exercise, with subtree sizes

impl<K: Ord, V> OrderedMap<K, V> {
    /// Creates an empty map.
    pub fn new() -> Self {
        OrderedMap { root: None }
    }

    pub fn len(&self) -> usize {
        size(&self.root)
    }

    pub fn is_empty(&self) -> bool {
        self.root.is_none()
    }

    /// Stores a value and returns the key's previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        insert(&mut self.root, key, value)
    }
}

fn height<K, V>(link: &Link<K, V>) -> usize {
    link.as_ref().map_or(0, |node| node.height)
}

fn size<K, V>(link: &Link<K, V>) -> usize {
    link.as_ref().map_or(0, |node| node.size)
}

impl<K, V> Node<K, V> {
    /// Recomputes the height and size from the children.
    fn refresh(&mut self) {
        self.height = 1 + height(&self.left).max(height(&self.right));
        self.size = 1 + size(&self.left) + size(&self.right);
    }
}

/// Rotates left: the right child becomes the root, and the old root becomes its left child.
fn rotate_left<K, V>(link: &mut Link<K, V>) {
    let Some(mut root) = link.take() else { return };
    let Some(mut child) = root.right.take() else {
        *link = Some(root);
        return;
    };
    root.right = child.left.take();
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
    root.left = child.right.take();
    root.refresh();
    child.right = Some(root);
    child.refresh();
    *link = Some(child);
}

/// Refreshes a root whose subtrees are balanced, and rotates if their heights differ by two.
fn rebalance<K, V>(link: &mut Link<K, V>) {
    let Some(node) = link else { return };
    let (left, right) = (height(&node.left), height(&node.right));
    if left > right + 1 {
        if let Some(child) = &node.left
            && height(&child.right) > height(&child.left)
        {
            rotate_left(&mut node.left);
        }
        rotate_right(link);
    } else if right > left + 1 {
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
        *link = Some(CountedBox::new(Node {
            key,
            value,
            height: 1,
            size: 1,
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
    rebalance(link);
    old
}

impl<K, V> OrderedMap<K, V> {
    /// Iterates over the entries in key order.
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

    /// Computes the height with a level order traversal.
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
