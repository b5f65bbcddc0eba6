/// Returns the leader's commit index. `has` holds each node's match index (Raft's `matchIndex`).
pub fn committed(has: &[usize], terms: &[u64], term: u64) -> usize {
    // The node at the lower median and all nodes after it form a majority.
    let mut match_indexes = has.to_vec();
    match_indexes.sort_unstable();
    let majority_index = match_indexes[(match_indexes.len() - 1) / 2];

    // A future leader can still overwrite an entry from an earlier term, even if a majority has it
    // (figure 8 of the Raft paper). Terms never decrease along a log, so if this entry is too old,
    // all earlier entries are too.
    if terms[..majority_index].last() == Some(&term) {
        majority_index
    } else {
        0
    }
}

#[cfg(test)]
mod tests;
