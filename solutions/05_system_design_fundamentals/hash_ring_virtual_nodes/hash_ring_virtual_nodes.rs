pub type NodeId = u32;

pub const POINTS_PER_WEIGHT: u32 = 100;

/// `P` is the type of a ring position. Think of it as a `u64`. The tests use a type that counts
/// comparisons.
pub struct Ring<P> {
    /// To call a function stored in a field, wrap the field in parentheses:
    /// `(self.hash)("some text")`.
    hash: fn(&str) -> P,
    /// Sorted as described in rule 2.
    points: Vec<(P, NodeId)>,
}

impl<P: Ord + Copy> Ring<P> {
    /// Given: creates an empty ring that uses this hash function for both points and keys.
    pub fn new(hash: fn(&str) -> P) -> Self {
        Self {
            hash,
            points: Vec::new(),
        }
    }

    pub fn add(&mut self, node: NodeId, weight: u32) {
        // Remove any old points, so that the new weight replaces the old one.
        self.remove(node);
        for number in 0..weight * POINTS_PER_WEIGHT {
            let point = (self.hash)(&format!("{node}#{number}"));
            self.points.push((point, node));
        }

        // Tuples sort by position and then by node ID, so every server builds the same ring
        // regardless of the order in which it added the nodes.
        self.points.sort();
    }

    pub fn remove(&mut self, node: NodeId) {
        self.points.retain(|&(_, other)| other != node);
    }

    pub fn owner(&self, key: &str) -> Option<NodeId> {
        self.clockwise_from(key).next()
    }

    /// Returns the nodes that store a replica of this key, starting with the owner.
    pub fn replicas(&self, key: &str, n: usize) -> Vec<NodeId> {
        let mut nodes = Vec::new();
        for node in self.clockwise_from(key) {
            if nodes.len() == n {
                break;
            }
            // A node has many virtual nodes, but a second replica on it would add no redundancy.
            if !nodes.contains(&node) {
                nodes.push(node);
            }
        }
        nodes
    }

    /// Yields the node of every point, going once around the ring from the key's position.
    fn clockwise_from(&self, key: &str) -> impl Iterator<Item = NodeId> {
        let hash = (self.hash)(key);
        let start = self.points.partition_point(|&(point, _)| point < hash);

        // Past the last point, the ring wraps around to the first.
        let (before, after) = self.points.split_at(start);
        after.iter().chain(before).map(|&(_, node)| node)
    }
}

/// The multiplier of the linear congruential generator (LCG) in Lamping and Veach's paper.
pub const JUMP_FACTOR: u64 = 2_862_933_555_777_941_757;

/// Returns the key's shard, in `0..shards`. There is always at least one shard.
///
/// The key starts in shard 0 and then jumps repeatedly:
/// - `key` becomes `key * JUMP_FACTOR + 1`, wrapping on overflow.
/// - The next shard is `(shard + 1) * (2^31 / ((key >> 33) + 1))`, computed in `f64` and rounded
///   down.
/// - If that shard doesn't exist, the current shard is the result.
pub fn jump_hash(mut key: u64, shards: u32) -> u32 {
    let mut shard = 0;
    loop {
        // The key seeds the LCG, so its jumps don't depend on the number of shards. Adding a shard
        // therefore moves only the keys that jump to it.
        key = key.wrapping_mul(JUMP_FACTOR).wrapping_add(1);
        let random_31_bits = (key >> 33) as f64;
        let next = f64::from(shard + 1) * (f64::from(1u32 << 31) / (random_31_bits + 1.0));

        if next >= f64::from(shards) {
            return shard;
        }
        shard = next as u32;
    }
}

#[cfg(test)]
mod tests;
