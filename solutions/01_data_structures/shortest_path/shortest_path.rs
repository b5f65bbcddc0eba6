use std::collections::VecDeque;

/// A directed graph whose nodes are numbered `0..node_count`.
pub trait Graph {
    fn node_count(&self) -> usize;

    /// Returns the targets of the edges from `node`. Self-loops and parallel edges are allowed.
    fn neighbors(&self, node: usize) -> &[usize];
}

/// An adjacency list: element v holds the neighbors of v.
impl Graph for Vec<Vec<usize>> {
    fn node_count(&self) -> usize {
        self.len()
    }

    fn neighbors(&self, node: usize) -> &[usize] {
        &self[node]
    }
}

/// Returns the number of edges on a shortest path from `src` to each node.
pub fn bfs_distances(graph: &impl Graph, src: usize) -> Vec<Option<u32>> {
    let mut distances = vec![None; graph.node_count()];
    let mut queue = VecDeque::from([(src, 0)]);
    distances[src] = Some(0);

    // The FIFO queue visits nodes in order of distance, so the first path to a node is a shortest
    // one.
    while let Some((node, distance)) = queue.pop_front() {
        for &next in graph.neighbors(node) {
            // Mark a node when it is enqueued, not when it is dequeued, so it's enqueued only once.
            if distances[next].is_none() {
                distances[next] = Some(distance + 1);
                queue.push_back((next, distance + 1));
            }
        }
    }
    distances
}

/// Returns the nodes of a shortest path from `src` to `dst`.
pub fn shortest_path(graph: &impl Graph, src: usize, dst: usize) -> Option<Vec<usize>> {
    if src == dst {
        return Some(vec![src]);
    }

    // The node that each node was discovered from. `src` is its own parent.
    let mut parents = vec![None; graph.node_count()];
    let mut queue = VecDeque::from([src]);
    parents[src] = Some(src);

    while let Some(node) = queue.pop_front() {
        for &next in graph.neighbors(node) {
            if parents[next].is_none() {
                parents[next] = Some(node);
                queue.push_back(next);
            }

            // The path is final as soon as `dst` is discovered, so skip the rest of the graph.
            if next == dst {
                return Some(reconstruct_path(&parents, src, dst));
            }
        }
    }
    None
}

/// Reconstructs the path to `dst` by following the parents backward.
fn reconstruct_path(parents: &[Option<usize>], src: usize, dst: usize) -> Vec<usize> {
    let mut path = vec![dst];
    let mut node = dst;
    while node != src {
        node = parents[node].expect("every discovered node has a parent");
        path.push(node);
    }

    path.reverse();
    path
}

#[cfg(test)]
mod tests;
