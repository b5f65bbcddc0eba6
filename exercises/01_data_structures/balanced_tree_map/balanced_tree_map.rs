//! An ordered map on a balanced tree: remove, range, rank, select
//!
//! A leaderboard is asked four things all day: who left, who has between 1,000 and 2,000
//! points, on which place is this player, and who is on place 500? A hash map answers none
//! of it, and a sorted array none of it cheaply while it changes. The balanced tree of the last
//! exercise answers all four along one path, if each node also knows how many entries are
//! in its tree.
//!
//! Insertion, rotations and `rebalance` are given below, and `refresh` keeps `size` up to
//! date as it keeps `height`. The boxes of the nodes are `CountedBox`es: like `Box`, but each
//! look into one is counted, and `into_inner` takes the node out.
//!
//! 1. `remove` takes an entry out and returns its value. Afterwards the height is still at
//!    most 1.45 * log2(n + 2) for n keys.
//!    The two sides of each node still differ by one level at most.
//! 2. `range(from, to)` gives the entries whose keys are at least `from` and less than `to`,
//!    in order. If `from` is not less than `to`, there are none.
//! 3. `rank(key)` is the number of keys that are smaller, whether `key` is there or not.
//!    `select(i)` is the entry that has `i` smaller keys before it.
//! 4. Comparisons: `remove` and `rank` need at most 2 * height + 2, `select` none, and a
//!    range of r entries at most 4 * (height + r).
//! 5. Looks into boxes: `rank` and `select` need at most 12 * (height + 1), a range of which
//!    only the first entry is taken 24 * (height + 1), and `remove` 48 * (height + 1). `remove`
//!    frees one box and makes none.
//!
//! An example with the keys 10, 20, 30, 40: `range(15, 40)` gives 20 and 30, `rank(30)` and
//! `rank(25)` are 2, `select(2)` is 30; after `remove(20)` it is 40.
//!
//! Where does the entry to be removed have two children? Then the next larger key takes its
//! place: it is the first of the right subtree and has no left child. What becomes of its
//! right one? And which trees have changed their heights now?
//!
//! How it is judged: examples; all keys removed from all small trees; 150 random sequences
//! compared with a `BTreeMap`; 200 keys removed in five orders, and 255 in four that are hard,
//! with the height checked after each; comparisons and looks, counted, with up to 4,000 keys.
//! A test that has not ended after two seconds fails.

use counted::CountedBox;
use std::cmp::Ordering;

/// A map whose keys are in order.
pub struct OrderedMap<K, V> {
    root: Link<K, V>,
}

type Link<K, V> = Option<CountedBox<Node<K, V>>>;

struct Node<K, V> {
    key: K,
    value: V,
    /// The number of levels of the tree of which this is the root.
    height: usize,
    /// The number of entries in it.
    size: usize,
    left: Link<K, V>,
    right: Link<K, V>,
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// Takes an entry out, and returns its value.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        remove(&mut self.root, key)
    }
}

/// Takes the node with the smallest key out of a tree, and leaves the tree balanced.
fn take_first<K, V>(link: &mut Link<K, V>) -> Option<CountedBox<Node<K, V>>> {
    todo!("step 1: go left as far as it goes, take that node out, rebalance on the way back")
}

/// Takes the root out of a tree; the next larger entry takes its place, if there is one.
fn take_root<K, V>(link: &mut Link<K, V>) -> Option<V> {
    todo!("step 2: put the next larger one in the place of the root, with both subtrees")
}

/// Takes the entry of a key out of a tree, and leaves the tree balanced.
fn remove<K: Ord, V>(link: &mut Link<K, V>, key: &K) -> Option<V> {
    todo!(
        "step 3: go to the node, take it out of the tree of which it is the root, rebalance on the way back"
    )
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// The number of keys smaller than this one.
    pub fn rank(&self, key: &K) -> usize {
        todo!("step 4: each time that the way goes to the right, count what is left behind")
    }

    /// The entry with `i` smaller keys before it.
    pub fn select(&self, i: usize) -> Option<(&K, &V)> {
        todo!("step 5: are there more than `i` entries on the left side?")
    }
}

impl<K: Ord, V> OrderedMap<K, V> {
    /// The entries whose keys are at least `from` and less than `to`, in order.
    pub fn range<'a>(&'a self, from: &K, to: &'a K) -> Range<'a, K, V> {
        todo!("step 6: go down to `from`; which of the nodes on the way are still to come?")
    }
}

/// The entries of a map from one key up to another. It may get other fields, if you want them.
pub struct Range<'a, K, V> {
    /// Nodes that are still to come, each of them before its right subtree; the last one comes first.
    path: Vec<&'a Node<K, V>>,
    to: &'a K,
}

impl<'a, K: Ord, V> Iterator for Range<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<(&'a K, &'a V)> {
        todo!(
            "step 7: the last of the path is next, unless it is too large; after it comes its right subtree"
        )
    }
}

// ---------------------------------------------------------------------------------------------
// Given: the tree of the last exercise, with sizes

impl<K: Ord, V> OrderedMap<K, V> {
    /// A map without entries.
    pub fn new() -> Self {
        OrderedMap { root: None }
    }

    pub fn len(&self) -> usize {
        size(&self.root)
    }

    pub fn is_empty(&self) -> bool {
        self.root.is_none()
    }

    /// Stores a value; gives the one that the key had before.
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
    /// Sets height and size to what they must be over the children.
    fn refresh(&mut self) {
        self.height = 1 + height(&self.left).max(height(&self.right));
        self.size = 1 + size(&self.left) + size(&self.right);
    }
}

/// Puts the right child in the place of the root, and the root below it, on the left.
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

/// Puts the left child in the place of the root, and the root below it, on the right.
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

/// Brings a root up to date whose subtrees are balanced, and balances it if they differ by two levels.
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

/// Stores a value in a tree, and leaves the tree balanced.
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
    /// The entries, in the order of their keys.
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

    /// The number of levels, counted level by level.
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
