use counted::CountedVec;

/// Returns a bipartition (2-coloring) that separates all rivals, or `None` if the graph isn't
/// bipartite.
pub fn two_camps(n: usize, rivals: &CountedVec<(usize, usize)>) -> Option<Vec<bool>> {
    let mut neighbours = vec![Vec::new(); n];
    for &(a, b) in rivals.iter() {
        neighbours[a].push(b);
        neighbours[b].push(a);
    }
    let mut camps = vec![None; n];
    for start in 0..n {
        if camps[start].is_some() {
            continue;
        }
        let mut open = vec![(start, true)];
        while let Some((at, camp)) = open.pop() {
            match camps[at] {
                Some(known) if known != camp => return None,
                Some(_) => {}
                None => {
                    camps[at] = Some(camp);
                    open.extend(neighbours[at].iter().map(|&next| (next, !camp)));
                }
            }
        }
    }
    camps.into_iter().collect()
}

#[cfg(test)]
mod tests;
