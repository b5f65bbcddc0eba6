/// Returns the nodes whose greatest distance to any node is smallest, in any order.
pub fn min_height_roots(n: usize, edges: &[(usize, usize)]) -> Vec<usize> {
    let mut neighbors = vec![Vec::new(); n];
    for &(a, b) in edges {
        neighbors[a].push(b);
        neighbors[b].push(a);
    }
    let mut degree: Vec<usize> = neighbors.iter().map(Vec::len).collect();
    let mut leaves: Vec<usize> = (0..n).filter(|&node| degree[node] <= 1).collect();
    let mut remaining = n;
    // Removing all leaves lowers every other node's height by 1, so the best roots stay the same.
    while remaining > 2 {
        remaining -= leaves.len();
        for leaf in std::mem::take(&mut leaves) {
            for &next in &neighbors[leaf] {
                degree[next] -= 1;
                if degree[next] == 1 {
                    leaves.push(next);
                }
            }
        }
    }

    leaves
}

#[cfg(test)]
mod tests;
