//! A search tree that stays balanced (AVL insertion)
//!
//! An index holds its keys in order, so that it can say what comes next. A plain search tree
//! does, until the keys arrive in order, as time stamps and sequence numbers do: then each
//! key hangs below the last one, and the tree is a list. A balanced tree notices when one
//! side has become two levels higher than the other and turns a few links around. Adelson-Velsky
//! and Landis described the first one in 1962.
//!
//! ```text
//!        d                 b
//!       / \               / \
//!      b   E     right   A   d
//!     / \        ---->      / \       A, C and E are subtrees, all of them possibly empty.
//!    A   C       <----     C   E      Their order is the same on both sides.
//!                 left
//! ```
//!
//! 1. `insert` stores a value, and returns the one that the key had before. `get` finds it.
//! 2. `iter` gives all entries in the order of their keys. (It is given, and so is `height`,
//!    which counts the levels; both believe your links.)
//! 3. After each insertion the height is at most 1.45 * log2(n + 2) for n keys, in whatever order
//!    they came.
//!    The two sides of each node differ by one level at most.
//! 4. `insert` and `get` compare at most 2 * height + 2 times: they follow one path.
//! 5. A new key allocates once, for its node, and a known one not at all: a rotation moves
//!    links, not entries.
//!
//! A tree is out of balance at the deepest node whose sides differ by two levels. If the
//! higher side is higher on its outer side, one rotation mends it. If it is higher on its
//! inner side (insert d, b, c), one rotation only moves the problem to the other side. What
//! must be rotated first? Try it on paper with d, b, c and with 1, 5, 2, 4, 3.
//!
//! How it is judged: examples; all orders of up to 7 keys; 300 random sequences compared with
//! a `BTreeMap`; 300 keys in six orders, with the height checked after each insertion;
//! comparisons and allocations, counted. A test that has not ended after two seconds fails.

use std::cmp::Ordering;

/// A map whose keys are in order.
pub struct OrderedMap<K, V> {
    root: Link<K, V>,
    len: usize,
}

type Link<K, V> = Option<Box<Node<K, V>>>;

struct Node<K, V> {
    key: K,
    value: V,
    /// The number of levels of the tree of which this is the root: 1 without children.
    height: usize,
    /// The tree of the smaller keys.
    left: Link<K, V>,
    /// The tree of the larger keys.
    right: Link<K, V>,
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// A map without entries.
    pub fn new() -> Self {
        OrderedMap { root: None, len: 0 }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// The value of a key.
    pub fn get(&self, key: &K) -> Option<&V> {
        todo!(
            "step 1: go down, to the left or to the right, until the key is there or the tree ends"
        )
    }

    /// Stores a value; gives the one that the key had before.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let old = insert(&mut self.root, key, value);
        if old.is_none() {
            self.len += 1;
        }
        old
    }
}

/// The height that is stored in the root of a tree; 0 if there is no tree.
fn height<K, V>(link: &Link<K, V>) -> usize {
    link.as_ref().map_or(0, |node| node.height)
}

impl<K, V> Node<K, V> {
    /// Sets the height to what it must be over the children.
    fn refresh(&mut self) {
        todo!("step 2: one more than the higher of the two")
    }
}

/// Puts the right child in the place of the root, and the root below it, on the left.
fn rotate_left<K, V>(link: &mut Link<K, V>) {
    todo!("step 3: the picture, from right to left; whose height changes, and in which order?")
}

/// Puts the left child in the place of the root, and the root below it, on the right.
fn rotate_right<K, V>(link: &mut Link<K, V>) {
    todo!("step 4: the same, mirrored")
}

/// Brings a root up to date whose subtrees are balanced, and balances it if they differ by two levels.
fn rebalance<K, V>(link: &mut Link<K, V>) {
    todo!("step 5: if one side is two levels higher, rotate, once or twice; otherwise only refresh")
}

/// Stores a value in a tree, and leaves the tree balanced.
fn insert<K: Ord, V>(link: &mut Link<K, V>, key: K, value: V) -> Option<V> {
    todo!(
        "step 6: insert on the side where the key belongs, or make a node; rebalance on the way back"
    )
}

impl<K, V> OrderedMap<K, V> {
    /// Given: the entries, in the order of their keys.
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

    /// Given: the number of levels, counted level by level.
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
