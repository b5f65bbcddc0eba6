//! An arena of nodes addressed by ID.

use crate::counts::{count, spend};
use std::cell::Cell;
use std::fmt;
use std::ops::{Index, IndexMut};

/// An arena whose nodes refer to each other by ID, like pages on a disk. It counts node accesses.
///
/// `arena[id]` is the node with that ID. Every access counts as a [read](crate::Counts::reads).
/// Moving from one node to another also counts as a
/// [visit](crate::Counts::visits), so consecutive reads of one node are a single visit. IDs are
/// never reused, so following a dangling link panics at the caller's line instead of reaching an
/// unrelated node.
pub struct Arena<T> {
    nodes: Vec<Option<T>>,
    live: usize,
    last: Cell<Option<usize>>,
}

impl<T> Arena<T> {
    /// Creates an empty arena.
    pub const fn new() -> Self {
        Arena {
            nodes: Vec::new(),
            live: 0,
            last: Cell::new(None),
        }
    }

    /// Adds a node and returns its ID.
    #[track_caller]
    pub fn add(&mut self, node: T) -> usize {
        spend(|c| c.moves += 1);
        self.nodes.push(Some(node));
        self.live += 1;
        self.nodes.len() - 1
    }

    /// Removes a node and returns it. Its ID becomes invalid.
    ///
    /// # Panics
    /// Panics if node `id` does not exist.
    #[track_caller]
    pub fn remove(&mut self, id: usize) -> T {
        self.visit(id);
        let node = self.nodes.get_mut(id).and_then(Option::take);
        let node = node.unwrap_or_else(|| self.missing(id));
        self.live -= 1;
        node
    }

    /// Returns mutable references to two different nodes.
    ///
    /// # Panics
    /// Panics if either node does not exist or the IDs are equal.
    #[track_caller]
    pub fn pair_mut(&mut self, a: usize, b: usize) -> (&mut T, &mut T) {
        for id in [a, b] {
            self.visit(id);
            if self.peek(id).is_none() {
                self.missing(id);
            }
        }
        match self.nodes.get_disjoint_mut([a, b]) {
            Ok([Some(a), Some(b)]) => (a, b),
            _ => panic!("pair_mut({a}, {b}) was given the same node twice"),
        }
    }

    /// Returns node `id`, if it exists, without counting an access. For use by tests.
    pub fn peek(&self, id: usize) -> Option<&T> {
        self.nodes.get(id)?.as_ref()
    }

    /// Returns the number of nodes.
    pub const fn len(&self) -> usize {
        self.live
    }

    /// Returns whether the arena is empty.
    pub const fn is_empty(&self) -> bool {
        self.live == 0
    }

    #[track_caller]
    fn visit(&self, id: usize) {
        spend(|c| c.reads += 1);
        if self.last.replace(Some(id)) != Some(id) {
            count(|c| c.visits += 1);
        }
    }

    #[track_caller]
    fn missing(&self, id: usize) -> ! {
        if id < self.nodes.len() {
            panic!("node {id} was removed, but a link still points to it")
        } else {
            panic!(
                "node {id} does not exist: only {} nodes were added",
                self.nodes.len()
            )
        }
    }
}

impl<T> Index<usize> for Arena<T> {
    type Output = T;
    #[track_caller]
    fn index(&self, id: usize) -> &T {
        self.visit(id);
        self.peek(id).unwrap_or_else(|| self.missing(id))
    }
}

impl<T> IndexMut<usize> for Arena<T> {
    #[track_caller]
    fn index_mut(&mut self, id: usize) -> &mut T {
        self.visit(id);
        if self.peek(id).is_none() {
            self.missing(id);
        }
        self.nodes[id].as_mut().expect("the node was just checked")
    }
}

impl<T> Default for Arena<T> {
    fn default() -> Self {
        Self::new()
    }
}

impl<T: fmt::Debug> fmt::Debug for Arena<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let nodes = self.nodes.iter().enumerate();
        f.debug_map()
            .entries(nodes.filter_map(|(id, node)| Some((id, node.as_ref()?))))
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{at_most, counts};

    /// Returns three nodes linked in a cycle: 0, 1, 2 and back to 0.
    fn ring() -> Arena<usize> {
        let mut arena = Arena::new();
        for next in [1, 2, 0] {
            arena.add(next);
        }
        arena
    }

    #[test]
    fn a_node_is_accessible_by_id_until_it_is_removed() {
        let mut arena = ring();
        arena[1] = 7;
        assert_eq!((arena[1], arena.len()), (7, 3));
        assert_eq!(arena.remove(1), 7);
        assert_eq!((arena.peek(1), arena.len()), (None, 2));
        assert_eq!(arena.add(5), 3, "ID 1 must not be reused");
        assert_eq!(format!("{arena:?}"), "{0: 1, 2: 0, 3: 5}");
    }

    #[test]
    fn consecutive_accesses_to_a_node_are_one_visit() {
        let arena = ring();
        let (_, did) = counts(|| (arena[0], arena[0], arena[1], arena[0]));
        assert_eq!((did.reads, did.visits), (4, 3));
    }

    #[test]
    fn two_nodes_can_be_changed_at_once() {
        let mut arena = ring();
        let (a, b) = arena.pair_mut(2, 0);
        std::mem::swap(a, b);
        assert_eq!((arena[0], arena[2]), (0, 1));
    }

    #[test]
    #[should_panic(expected = "node 1 was removed, but a link still points to it")]
    fn catches_a_stale_link() {
        let mut arena = ring();
        arena.remove(1);
        let _ = arena[arena[0]];
    }

    #[test]
    #[should_panic(expected = "node 2 was removed")]
    fn catches_a_node_that_is_removed_twice() {
        let mut arena = ring();
        arena.remove(2);
        arena.remove(2);
    }

    #[test]
    #[should_panic(expected = "node 3 does not exist: only 3 nodes were added")]
    fn catches_an_unknown_id() {
        let mut arena = ring();
        arena[3] = 1;
    }

    #[test]
    #[should_panic(expected = "the same node twice")]
    fn catches_a_pair_of_equal_ids() {
        ring().pair_mut(1, 1);
    }

    #[test]
    #[should_panic(expected = "stopped after 100 operations")]
    fn catches_an_endless_traversal_of_a_cycle() {
        let arena = ring();
        at_most(100, || {
            let mut at = 0;
            loop {
                at = arena[at];
            }
        });
    }
}
