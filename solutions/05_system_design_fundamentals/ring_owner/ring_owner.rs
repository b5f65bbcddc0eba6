/// Returns the name of the node that owns a key with this hash.
pub fn owner<P: Ord + Copy>(ring: &[(P, char)], hash: P) -> Option<char> {
    // Binary search for the first position that is at or after the hash.
    let next = ring.partition_point(|&(position, _)| position < hash);

    // Past the last position, the ring wraps around.
    let &(_, node) = ring.get(next).or(ring.first())?;
    Some(node)
}

#[cfg(test)]
mod tests;
