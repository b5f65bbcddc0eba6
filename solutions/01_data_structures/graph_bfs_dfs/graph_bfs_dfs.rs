use std::collections::VecDeque;

/// Returns the nodes reachable from `start` in breadth-first order, nearest first.
pub fn bfs_order(graph: &[Vec<usize>], start: usize) -> Vec<usize> {
    let mut visited = vec![false; graph.len()];
    let mut order = vec![];
    let mut queue = VecDeque::from([start]);
    visited[start] = true;

    while let Some(node) = queue.pop_front() {
        order.push(node);
        for &next in &graph[node] {
            // Mark a node when it is enqueued, not when it is dequeued, so that it is enqueued only
            // once.
            if !visited[next] {
                visited[next] = true;
                queue.push_back(next);
            }
        }
    }

    order
}

/// Returns the nodes reachable from `start` in depth-first order, finishing each branch before the
/// next.
pub fn dfs_order(graph: &[Vec<usize>], start: usize) -> Vec<usize> {
    let mut visited = vec![false; graph.len()];
    let mut order = vec![start];
    // This stack is the path from `start` to the current node. It holds iterators so that a node
    // resumes at its next neighbor when the search returns to it, as after a recursive call.
    let mut path = vec![graph[start].iter()];
    visited[start] = true;

    while let Some(rest) = path.last_mut() {
        match rest.next() {
            None => {
                // This node has no neighbors left, so backtrack to its parent.
                path.pop();
            }
            Some(&next) if visited[next] => {}
            Some(&next) => {
                visited[next] = true;
                order.push(next);
                path.push(graph[next].iter());
            }
        }
    }

    order
}

#[cfg(test)]
mod tests;
