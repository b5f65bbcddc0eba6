/// Returns the component number of each node.
pub fn components(graph: &[Vec<usize>]) -> Vec<usize> {
    let mut visited = vec![false; graph.len()];
    let mut component = vec![0; graph.len()];
    let mut count = 0;

    for root in 0..graph.len() {
        if visited[root] {
            continue;
        }

        // No earlier search reached this node, so everything that it reaches is a new component.
        visited[root] = true;
        let mut pending = vec![root];
        while let Some(node) = pending.pop() {
            component[node] = count;
            for &next in &graph[node] {
                if !visited[next] {
                    visited[next] = true;
                    pending.push(next);
                }
            }
        }
        count += 1;
    }

    component
}

#[cfg(test)]
mod tests;
