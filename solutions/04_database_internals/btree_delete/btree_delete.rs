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

/// The way that a key moves between two siblings.
#[derive(Clone, Copy)]
enum Direction {
    ToLeft,
    ToRight,
}

impl<K: Ord + Clone, V> BPlusTree<K, V> {
    /// Creates an empty tree whose nodes hold up to `max_keys` keys. `max_keys` must be at least 3.
    pub fn new(max_keys: usize) -> Self {
        assert!(max_keys >= 3, "a node holds at least 3 keys");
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

    /// Removes a key and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let removed = self.remove_below(self.root, key);

        // A merge of the root's last two children leaves it without keys. This is the only way that
        // the tree gets shorter, so all leaves stay at the same depth.
        if let Node::Inner { keys, children } = &self.nodes[self.root]
            && keys.is_empty()
        {
            let only_child = children[0];
            self.nodes.remove(self.root);
            self.root = only_child;
        }
        removed
    }

    /// Removes a key from the subtree rooted at `at`. That node may underflow as a result.
    fn remove_below(&mut self, at: usize, key: &K) -> Option<V> {
        let (i, child) = match &mut self.nodes[at] {
            Node::Leaf { keys, values, .. } => {
                let i = keys.binary_search(key).ok()?;
                keys.remove(i);
                return Some(values.remove(i));
            }
            Node::Inner { keys, children } => {
                // A key that equals a separator is in the child to its right.
                let i = keys.partition_point(|separator| separator <= key);
                (i, children[i])
            }
        };

        let removed = self.remove_below(child, key)?;

        // The parent fixes an underflow, because only it knows the siblings. A merge takes a key
        // from the parent, so the underflow can continue up the tree.
        if self.spare(child) < 0 {
            self.fill_up(at, i);
        }
        Some(removed)
    }

    /// Given: returns how many keys a node has above the minimum.
    fn spare(&self, id: usize) -> isize {
        match &self.nodes[id] {
            Node::Leaf { keys, .. } => keys.len() as isize - self.max_keys.div_ceil(2) as isize,
            Node::Inner { keys, .. } => keys.len() as isize - (self.max_keys / 2) as isize,
        }
    }

    /// Fixes an underflow in child `i` of a node by borrowing from a sibling or merging with one.
    fn fill_up(&mut self, at: usize, i: usize) {
        let Node::Inner { children, .. } = &self.nodes[at] else {
            return;
        };
        let left_can_spare = i > 0 && self.spare(children[i - 1]) > 0;
        let right_can_spare = i + 1 < children.len() && self.spare(children[i + 1]) > 0;

        // Child `i` lies between separators `i - 1` and `i`. Merging is the last resort, because
        // two nodes are only sure to fit into one if neither has a key to spare.
        if left_can_spare {
            self.borrow(at, i - 1, Direction::ToRight);
        } else if right_can_spare {
            self.borrow(at, i, Direction::ToLeft);
        } else {
            // Merge with the left sibling, or with the right one if this is the first child.
            self.merge(at, i.saturating_sub(1));
        }
    }

    /// Moves one key left or right across separator `i` of a node.
    fn borrow(&mut self, at: usize, i: usize, direction: Direction) {
        let (separator, left, right) = self.around(at, i);
        let separator = separator.clone();

        let new_separator = match self.nodes.pair_mut(left, right) {
            (
                Node::Leaf {
                    keys: left_keys,
                    values: left_values,
                    ..
                },
                Node::Leaf {
                    keys: right_keys,
                    values: right_values,
                    ..
                },
            ) => {
                shift(left_keys, right_keys, direction);
                shift(left_values, right_values, direction);

                // A leaf's separator is only a copy of a key, so the old one can be discarded.
                right_keys[0].clone()
            }
            (
                Node::Inner {
                    keys: left_keys,
                    children: left_children,
                },
                Node::Inner {
                    keys: right_keys,
                    children: right_children,
                },
            ) => {
                shift(left_children, right_children, direction);

                // Rotate through the parent. The old separator moves down, because it divides the
                // child that moved from its new neighbors, and the sibling's key moves up.
                match direction {
                    Direction::ToRight => {
                        right_keys.insert(0, separator);
                        left_keys.pop().expect("the sibling has a key to spare")
                    }
                    Direction::ToLeft => {
                        left_keys.push(separator);
                        right_keys.remove(0)
                    }
                }
            }
            _ => unreachable!("siblings are at the same depth"),
        };

        if let Node::Inner { keys, .. } = &mut self.nodes[at] {
            keys[i] = new_separator;
        }
    }

    /// Merges the two children on either side of separator `i` of a node.
    fn merge(&mut self, at: usize, i: usize) {
        let (_, left, right) = self.around(at, i);
        let Node::Inner { keys, children } = &mut self.nodes[at] else {
            return;
        };

        let separator = keys.remove(i);
        children.remove(i + 1);

        match (self.nodes.remove(right), &mut self.nodes[left]) {
            (
                Node::Leaf {
                    keys: right_keys,
                    values: right_values,
                    next: right_next,
                },
                Node::Leaf { keys, values, next },
            ) => {
                // The separator is discarded, because the leaves already hold every entry.
                keys.extend(right_keys);
                values.extend(right_values);

                // Unlink the removed leaf, or a range scan would follow a dangling ID.
                *next = right_next;
            }
            (
                Node::Inner {
                    keys: right_keys,
                    children: right_children,
                },
                Node::Inner { keys, children },
            ) => {
                // The separator moves down to divide the left node's last child from the right
                // node's first child.
                keys.push(separator);
                keys.extend(right_keys);
                children.extend(right_children);
            }
            _ => unreachable!("siblings are at the same depth"),
        }
    }

    /// Given: returns separator `i` of an internal node, and the children to its left and right.
    fn around(&self, at: usize, i: usize) -> (&K, usize, usize) {
        match &self.nodes[at] {
            Node::Inner { keys, children } => (&keys[i], children[i], children[i + 1]),
            Node::Leaf { .. } => panic!("node {at} has no children"),
        }
    }

    /// Given: returns the ID of the leaf where `key` belongs.
    fn leaf_of(&self, key: &K) -> usize {
        let mut at = self.root;
        while let Node::Inner { keys, children } = &self.nodes[at] {
            at = children[keys.partition_point(|separator| separator <= key)];
        }
        at
    }

    /// Given: returns the value for `key`.
    pub fn get(&self, key: &K) -> Option<&V> {
        let (keys, values, _) = self.leaf(self.leaf_of(key));
        keys.binary_search(key).ok().map(|i| &values[i])
    }

    /// Given: splits a node if it has overflowed. Returns the separator and the new right sibling.
    fn split(&mut self, at: usize) -> Option<(K, usize)> {
        let (separator, right) = match &mut self.nodes[at] {
            Node::Leaf { keys, values, next } if keys.len() > self.max_keys => {
                let middle = keys.len() / 2;
                let (keys, values) = (keys.split_off(middle), values.split_off(middle));
                let next = *next;
                (keys[0].clone(), Node::Leaf { keys, values, next })
            }
            Node::Inner { keys, children } if keys.len() > self.max_keys => {
                let middle = keys.len() / 2;
                let children = children.split_off(middle + 1);
                let right = keys.split_off(middle + 1);
                (
                    keys.pop()?,
                    Node::Inner {
                        keys: right,
                        children,
                    },
                )
            }
            _ => return None,
        };
        let right = self.nodes.add(right);
        if let Node::Leaf { next, .. } = &mut self.nodes[at] {
            *next = Some(right);
        }
        Some((separator, right))
    }

    /// Given: inserts into the subtree rooted at `at`. Returns the previous value and, if the node
    /// split, the separator for the parent and the new right sibling.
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
        let (old, split) = self.insert_below(child, key, value);
        if let (Some((separator, right)), Node::Inner { keys, children }) =
            (split, &mut self.nodes[at])
        {
            keys.insert(i, separator);
            children.insert(i + 1, right);
        }
        (old, self.split(at))
    }

    /// Given: sets the value for `key` and returns the previous value.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let (old, split) = self.insert_below(self.root, key, value);
        if let Some((separator, right)) = split {
            self.root = self.nodes.add(Node::Inner {
                keys: vec![separator],
                children: vec![self.root, right],
            });
        }
        old
    }

    /// Given: returns the entries whose keys are in the range, in ascending order.
    pub fn range(&self, range: Range<K>) -> Vec<(&K, &V)> {
        let mut found = Vec::new();
        let mut at = Some(self.leaf_of(&range.start));
        while let Some(leaf) = at {
            let (keys, values, next) = self.leaf(leaf);
            let from = keys.partition_point(|key| *key < range.start);
            for (key, value) in keys.iter().zip(values).skip(from) {
                if *key >= range.end {
                    return found;
                }
                found.push((key, value));
            }
            at = next;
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

/// Moves an element from the end of `left` to the start of `right`, or the other way around.
fn shift<T>(left: &mut Vec<T>, right: &mut Vec<T>, direction: Direction) {
    match direction {
        Direction::ToRight => right.insert(0, left.pop().expect("the sibling has a key to spare")),
        Direction::ToLeft => left.push(right.remove(0)),
    }
}

#[cfg(test)]
mod tests;
