/// A node's discovery and finish times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    pub found: usize,
    pub finished: usize,
}

/// Returns the interval of each node.
pub fn dfs(graph: &[Vec<usize>]) -> Vec<Interval> {
    let unknown = Interval {
        found: 0,
        finished: 0,
    };
    let mut times = vec![unknown; graph.len()];
    let mut entered = vec![false; graph.len()];
    let mut clock = 0;

    for root in 0..graph.len() {
        if !entered[root] {
            enter(graph, root, &mut clock, &mut entered, &mut times);
        }
    }

    times
}

/// Records the times of `node` and of every new node that it reaches.
fn enter(
    graph: &[Vec<usize>],
    node: usize,
    clock: &mut usize,
    entered: &mut [bool],
    times: &mut [Interval],
) {
    entered[node] = true;
    times[node].found = *clock;
    *clock += 1;

    for &next in &graph[node] {
        // Check just before entering, because an earlier neighbor may have reached this one.
        if !entered[next] {
            enter(graph, next, clock, entered, times);
        }
    }

    times[node].finished = *clock;
    *clock += 1;
}

#[cfg(test)]
mod tests;
