use std::collections::BTreeMap;
use std::fmt::Debug;
use std::hash::Hash;

/// Returns each resource's level in a topological order of the dependency graph.
pub fn steps<N: Ord + Hash + Clone + Debug>(
    needs: &BTreeMap<N, Vec<N>>,
) -> Result<BTreeMap<N, usize>, N> {
    let mut known = BTreeMap::new();
    for name in needs.keys() {
        step_of(name, needs, &mut Vec::new(), &mut known)?;
    }
    Ok(known)
}

/// `path` holds the resources on the current DFS path, which are waiting for this result.
fn step_of<N: Ord + Clone>(
    name: &N,
    needs: &BTreeMap<N, Vec<N>>,
    path: &mut Vec<N>,
    known: &mut BTreeMap<N, usize>,
) -> Result<usize, N> {
    if let Some(&step) = known.get(name) {
        return Ok(step);
    }
    if path.contains(name) {
        return Err(name.clone());
    }
    path.push(name.clone());
    let mut latest = 0;
    for need in &needs[name] {
        latest = latest.max(step_of(need, needs, path, known)?);
    }
    path.pop();
    known.insert(name.clone(), latest + 1);
    Ok(latest + 1)
}

#[cfg(test)]
mod tests;
