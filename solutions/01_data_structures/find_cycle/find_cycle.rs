#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Unseen,
    OnPath,
    /// Fully explored: no cycle passes through this node.
    Done,
}

/// Returns the nodes of a cycle, in the direction of its edges.
pub fn find_cycle(graph: &[Vec<usize>]) -> Option<Vec<usize>> {
    let mut states = vec![State::Unseen; graph.len()];
    // The path from the root to the current node: each node with its remaining neighbors.
    let mut path = vec![];
    for root in 0..graph.len() {
        if states[root] == State::Unseen {
            states[root] = State::OnPath;
            path.push((root, graph[root].iter()));
        }
        while let Some((node, rest)) = path.last_mut() {
            let Some(&next) = rest.next() else {
                states[*node] = State::Done;
                path.pop();
                continue;
            };
            match states[next] {
                State::Unseen => {
                    states[next] = State::OnPath;
                    path.push((next, graph[next].iter()));
                }
                State::OnPath => {
                    let nodes = path.iter().map(|&(node, _)| node);
                    return Some(nodes.skip_while(|&node| node != next).collect());
                }
                State::Done => {}
            }
        }
    }
    None
}

#[cfg(test)]
mod tests;
