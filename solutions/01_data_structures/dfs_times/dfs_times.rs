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

/// A node's discovery and finish times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    pub found: usize,
    pub finished: usize,
}

/// Returns the interval of each node.
pub fn dfs(graph: &impl Graph) -> Vec<Interval> {
    let n = graph.node_count();
    let mut entered = vec![false; n];
    let unknown = Interval {
        found: 0,
        finished: 0,
    };
    let mut times = vec![unknown; n];
    let mut clock = 0;

    // The path from the root to the current node: each node with its remaining neighbors.
    let mut path = vec![];
    for root in 0..n {
        let mut entering = (!entered[root]).then_some(root);
        loop {
            if let Some(node) = entering {
                entered[node] = true;
                times[node].found = clock;
                clock += 1;
                path.push((node, graph.neighbors(node).iter()));
            }

            // Resume where this node left off, as a recursive call would, so that each edge is
            // examined once. The node is finished when it has no undiscovered neighbor left.
            let Some((node, rest)) = path.last_mut() else {
                break;
            };
            entering = rest.find(|&&next| !entered[next]).copied();
            if entering.is_none() {
                times[*node].finished = clock;
                clock += 1;
                path.pop();
            }
        }
    }
    times
}

#[cfg(test)]
mod tests;
