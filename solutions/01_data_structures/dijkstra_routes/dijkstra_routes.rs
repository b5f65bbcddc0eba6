use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A directed graph whose nodes are numbered `0..node_count`.
pub trait WeightedGraph {
    fn node_count(&self) -> usize;

    /// Returns the outgoing edges of `node`.
    fn edges(&self, node: usize) -> &[Edge];
}

/// An edge's target and cost (weight).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edge {
    pub to: usize,
    pub cost: u64,
}

/// A weighted adjacency list: element v holds the outgoing edges of v.
impl WeightedGraph for Vec<Vec<Edge>> {
    fn node_count(&self) -> usize {
        self.len()
    }

    fn edges(&self, node: usize) -> &[Edge] {
        &self[node]
    }
}

/// A search that settles one node at a time, nearest first.
struct Search<'a, G> {
    graph: &'a G,
    /// For each node, the cost of the cheapest known path and the node's predecessor on that path.
    best: Vec<Option<(u64, usize)>>,
    settled: Vec<bool>,
    /// A min-heap of nodes waiting to be settled. A node may appear more than once.
    queue: BinaryHeap<Reverse<(u64, usize)>>,
    /// The most recently settled node, whose edges haven't been fetched yet.
    last: Option<(u64, usize)>,
}

impl<'a, G: WeightedGraph> Search<'a, G> {
    fn new(graph: &'a G, src: usize) -> Self {
        let mut best = vec![None; graph.node_count()];
        best[src] = Some((0, src));
        Search {
            graph,
            best,
            settled: vec![false; graph.node_count()],
            queue: BinaryHeap::from([Reverse((0, src))]),
            last: None,
        }
    }

    /// Relaxes the outgoing edges of a node that was settled at this cost.
    fn expand(&mut self, cost: u64, node: usize) {
        for edge in self.graph.edges(node) {
            // A path whose cost overflows doesn't count as a path.
            let Some(new_cost) = cost.checked_add(edge.cost) else {
                continue;
            };

            // The first path to reach a node isn't always the cheapest. `BinaryHeap` can't decrease
            // a key, so push a second entry and let the old one go stale.
            if self.best[edge.to].is_none_or(|(known, _)| new_cost < known) {
                self.best[edge.to] = Some((new_cost, node));
                self.queue.push(Reverse((new_cost, edge.to)));
            }
        }
    }

    /// Returns the nodes on the path to a settled node.
    fn path_to(&self, node: usize) -> Vec<usize> {
        let mut path = vec![node];
        let mut current = node;
        // The source is its own predecessor.
        while let Some((_, predecessor)) = self.best[current]
            && predecessor != current
        {
            path.push(predecessor);
            current = predecessor;
        }

        path.reverse();
        path
    }
}

/// Yields the nodes with their costs in the order they are settled.
impl<G: WeightedGraph> Iterator for Search<'_, G> {
    type Item = (u64, usize);

    fn next(&mut self) -> Option<(u64, usize)> {
        // Expand a node only when the caller asks for the next one, so a search that stops early
        // fetches no edges that it doesn't need.
        if let Some((cost, node)) = self.last.take() {
            self.expand(cost, node);
        }

        while let Some(Reverse((cost, node))) = self.queue.pop() {
            // Costs are never negative, so a node's first entry to be popped has its final cost.
            // Any later entry is stale.
            if !self.settled[node] {
                self.settled[node] = true;
                self.last = Some((cost, node));
                return self.last;
            }
        }
        None
    }
}

/// Returns the cost of a cheapest path from `src` to each node.
pub fn distances(graph: &impl WeightedGraph, src: usize) -> Vec<Option<u64>> {
    let mut distances = vec![None; graph.node_count()];
    for (cost, node) in Search::new(graph, src) {
        distances[node] = Some(cost);
    }
    distances
}

/// Returns the cost and nodes of a cheapest path from `src` to `dst`.
pub fn route(graph: &impl WeightedGraph, src: usize, dst: usize) -> Option<(u64, Vec<usize>)> {
    let mut search = Search::new(graph, src);
    let (cost, _) = search.find(|&(_, node)| node == dst)?;
    Some((cost, search.path_to(dst)))
}

/// Returns the nodes reachable at a cost of at most `budget`, ordered by cost and then by number.
pub fn within(graph: &impl WeightedGraph, src: usize, budget: u64) -> Vec<usize> {
    let search = Search::new(graph, src);
    let mut reached: Vec<(u64, usize)> = search.take_while(|&(cost, _)| cost <= budget).collect();

    // With zero-cost edges, a smaller node may be settled after a larger one at the same cost.
    reached.sort();
    reached.into_iter().map(|(_, node)| node).collect()
}

#[cfg(test)]
mod tests;
