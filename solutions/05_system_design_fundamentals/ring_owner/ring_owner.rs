/// Returns the name of the node that owns a key with this hash.
pub fn owner<P: Ord + Copy>(ring: &[(P, char)], hash: P) -> Option<char> {
    if ring.is_empty() {
        return None;
    }

    // Binary search for the first position that is at or after the hash.
    let next = ring.partition_point(|&(position, _)| position < hash);

    // Past the last position, the ring wraps around.
    let index = if next == ring.len() { 0 } else { next };
    let (_, node) = ring[index];
    Some(node)
}

#[cfg(test)]
mod tests;
