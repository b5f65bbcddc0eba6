//! A graph that records which adjacency lists were read.

use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

/// A graph's adjacency lists, each of which may be read only once.
///
/// A linear-time search reads the edges of each node at most once.
#[derive(Debug)]
pub struct Watched<E> {
    call: &'static str,
    lists: Vec<Vec<E>>,
    asked: Vec<AtomicBool>,
}

impl<E> Watched<E> {
    /// Wraps `lists`. `call` is the name of the method that the learner calls to get a list, such
    /// as `"neighbors"`.
    pub fn new(call: &'static str, lists: Vec<Vec<E>>) -> Self {
        let asked = lists.iter().map(|_| AtomicBool::new(false)).collect();
        Watched { call, lists, asked }
    }

    /// Returns the number of nodes.
    pub fn node_count(&self) -> usize {
        self.lists.len()
    }

    /// Returns all lists without marking them as read. For use by tests.
    pub fn lists(&self) -> &[Vec<E>] {
        &self.lists
    }

    /// Returns the adjacency list of a node.
    ///
    /// # Panics
    /// Panics if the node does not exist or its list has already been read.
    #[track_caller]
    pub fn ask(&self, node: usize) -> &[E] {
        let call = self.call;
        let n = self.lists.len();
        assert!(
            node < n,
            "{call}({node}) was called, but the graph has only {n} nodes"
        );
        let asked = self.asked[node].swap(true, Relaxed);
        assert!(!asked, "{call}({node}) was called twice");
        &self.lists[node]
    }

    /// Returns whether a node's list has been read.
    pub fn was_asked(&self, node: usize) -> bool {
        self.asked[node].load(Relaxed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn graph() -> Watched<usize> {
        Watched::new("neighbors", vec![vec![1, 2], vec![2], vec![]])
    }

    /// Returns the message that `search` panics with.
    fn panic_message(search: impl FnOnce(&Watched<usize>) + std::panic::UnwindSafe) -> String {
        let panic = std::panic::catch_unwind(|| search(&graph())).unwrap_err();
        panic.downcast_ref::<String>().unwrap().clone()
    }

    #[test]
    fn reading_each_list_once_is_allowed() {
        let graph = graph();
        assert_eq!(graph.node_count(), 3);
        assert_eq!((graph.ask(0), graph.ask(1)), (&[1, 2][..], &[2][..]));
        assert_eq!(
            [0, 1, 2].map(|node| graph.was_asked(node)),
            [true, true, false]
        );
        assert_eq!(graph.lists().len(), 3);
    }

    #[test]
    fn a_search_that_marks_too_late_is_caught() {
        // This search marks a node when it is dequeued instead of when it is discovered, so node 2
        // is queued twice.
        fn search(graph: &Watched<usize>) {
            let mut queue = std::collections::VecDeque::from([0]);
            while let Some(node) = queue.pop_front() {
                queue.extend(graph.ask(node));
            }
        }
        assert_eq!(panic_message(search), "neighbors(2) was called twice");
    }

    #[test]
    fn an_out_of_range_node_is_caught() {
        let said = panic_message(|graph| {
            graph.ask(3);
        });
        assert_eq!(
            said,
            "neighbors(3) was called, but the graph has only 3 nodes"
        );
    }
}
