use counted::Arena;
use std::ops::Range;

/// An ordered map stored in nodes of bounded size.
pub struct BPlusTree<K, V> {
    max_keys: usize,
    root: usize,
    nodes: Arena<Node<K, V>>,
}

/// A node, with its keys in ascending order.
pub enum Node<K, V> {
    /// An internal node. It has one more child than it has keys.
    Inner { keys: Vec<K>, children: Vec<usize> },
    /// A leaf. It has one value per key.
    Leaf {
        keys: Vec<K>,
        values: Vec<V>,
        next: Option<usize>,
    },
}

impl<K: Ord + Clone, V> BPlusTree<K, V> {
    /// Creates an empty tree whose nodes hold up to `max_keys` keys. `max_keys` must be at least 3.
    pub fn new(max_keys: usize) -> Self {
        assert!(max_keys >= 3, "max_keys must be at least 3");
        let mut nodes = Arena::new();
        let root = nodes.add(Node::Leaf {
            keys: Vec::new(),
            values: Vec::new(),
            next: None,
        });
        BPlusTree {
            max_keys,
            root,
            nodes,
        }
    }

    /// Returns the ID of the leaf where `key` belongs.
    fn leaf_of(&self, key: &K) -> usize {
        let mut node = self.root;
        while let Node::Inner { keys, children } = &self.nodes[node] {
            // `<=` sends a key that equals a separator to the right child.
            node = children[keys.partition_point(|separator| separator <= key)];
        }
        node
    }

    /// Returns the value for `key`.
    pub fn get(&self, key: &K) -> Option<&V> {
        let (keys, values, _) = self.leaf(self.leaf_of(key));
        keys.binary_search(key).ok().map(|i| &values[i])
    }

    /// Splits a node if it has overflowed. Returns the separator and the new right sibling.
    fn split(&mut self, at: usize) -> Option<(K, usize)> {
        let (separator, right) = match &mut self.nodes[at] {
            Node::Leaf { keys, values, next } if keys.len() > self.max_keys => {
                let middle = keys.len() / 2;
                let right_keys = keys.split_off(middle);

                // A leaf copies the separator up, because every entry must stay in a leaf.
                let separator = right_keys[0].clone();
                let right = Node::Leaf {
                    keys: right_keys,
                    values: values.split_off(middle),
                    next: *next,
                };
                (separator, right)
            }
            Node::Inner { keys, children } if keys.len() > self.max_keys => {
                let middle = keys.len() / 2;
                let right = Node::Inner {
                    keys: keys.split_off(middle + 1),
                    children: children.split_off(middle + 1),
                };

                // An internal node moves the separator up, so each half still has one more child
                // than it has keys.
                let separator = keys.pop()?;
                (separator, right)
            }
            _ => return None,
        };

        // A new leaf has inherited the old `next`, so pointing the old leaf at it completes the
        // link.
        let right = self.nodes.add(right);
        if let Node::Leaf { next, .. } = &mut self.nodes[at] {
            *next = Some(right);
        }
        Some((separator, right))
    }

    /// Inserts into the subtree rooted at `at`. Returns the previous value and, if the node split,
    /// the separator for the parent and the new right sibling.
    fn insert_below(&mut self, at: usize, key: K, value: V) -> (Option<V>, Option<(K, usize)>) {
        let (i, child) = match &mut self.nodes[at] {
            Node::Leaf { keys, values, .. } => match keys.binary_search(&key) {
                Ok(i) => return (Some(std::mem::replace(&mut values[i], value)), None),
                Err(i) => {
                    keys.insert(i, key);
                    values.insert(i, value);
                    return (None, self.split(at));
                }
            },
            Node::Inner { keys, children } => {
                let i = keys.partition_point(|separator| *separator <= key);
                (i, children[i])
            }
        };

        // A child's split adds a key to this node, which may have to split in turn.
        let (previous, split) = self.insert_below(child, key, value);
        if let Some((separator, right)) = split
            && let Node::Inner { keys, children } = &mut self.nodes[at]
        {
            keys.insert(i, separator);
            children.insert(i + 1, right);
        }
        (previous, self.split(at))
    }

    /// Sets the value for `key` and returns the previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (previous, split) = self.insert_below(self.root, key, value);

        // The tree only grows at the root, which keeps all leaves at the same depth.
        if let Some((separator, right)) = split {
            self.root = self.nodes.add(Node::Inner {
                keys: vec![separator],
                children: vec![self.root, right],
            });
        }
        previous
    }

    /// Returns the entries whose keys are in the range, in ascending order.
    pub fn range(&self, range: Range<K>) -> Vec<(&K, &V)> {
        let mut found = Vec::new();

        // Descend only once, and then follow the links between the leaves.
        let mut current = Some(self.leaf_of(&range.start));
        while let Some(leaf) = current {
            let (keys, values, next) = self.leaf(leaf);
            let start_index = keys.partition_point(|key| *key < range.start);
            for (key, value) in keys.iter().zip(values).skip(start_index) {
                if *key >= range.end {
                    // The keys are sorted, so no later leaf can have a match.
                    return found;
                }
                found.push((key, value));
            }
            current = next;
        }
        found
    }

    /// Given: returns a leaf's keys, values and `next` pointer.
    fn leaf(&self, id: usize) -> (&[K], &[V], Option<usize>) {
        match &self.nodes[id] {
            Node::Leaf { keys, values, next } => (keys, values, *next),
            Node::Inner { .. } => panic!("node {id} is not a leaf"),
        }
    }
}

#[cfg(test)]
mod tests;
