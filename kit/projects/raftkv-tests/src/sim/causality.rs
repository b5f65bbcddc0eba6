//! Tracks what each node can know, with matrix clocks.
//!
//! Message bodies are opaque, but information only travels in messages. If no chain of messages leads
//! from a request to a majority and back, then no correct node can have committed or confirmed it.

use crate::protocol::Node;

pub(super) const MAX_NODES: usize = 5;

/// For each node, the number of its latest event that is in the past.
type VectorClock = [u32; MAX_NODES];

/// An event, as a node and that node's number for it.
pub(super) type Moment = (Node, u32);

/// What one node can know about all of them. Each message carries a copy.
#[derive(Clone, Default)]
pub(super) struct Knowledge {
    /// Each node's past as of its latest event.
    seen: [VectorClock; MAX_NODES],
    /// Each node's past as of its latest write to storage.
    stored: [VectorClock; MAX_NODES],
    /// The highest term that each node has had.
    terms: [u64; MAX_NODES],
}

impl Knowledge {
    /// Counts an event of `me`, who owns this knowledge.
    pub fn tick(&mut self, me: Node) -> Moment {
        self.seen[me][me] += 1;
        (me, self.seen[me][me])
    }

    pub fn receive(&mut self, me: Node, from: Node, theirs: &Self) {
        for node in 0..MAX_NODES {
            merge(&mut self.seen[node], &theirs.seen[node]);
            merge(&mut self.stored[node], &theirs.stored[node]);
        }
        merge(&mut self.seen[me], &theirs.seen[from]);
        // Votes come straight from the voter.
        self.terms[from] = self.terms[from].max(theirs.terms[from]);
    }

    pub fn store(&mut self, me: Node) {
        self.stored[me] = self.seen[me];
    }

    pub fn enter_term(&mut self, me: Node, term: u64) {
        self.terms[me] = term;
    }

    /// Returns the nodes that are known to have had an event after one of `moments`.
    pub fn aware_of(&self, moments: &[Moment]) -> Vec<Node> {
        after(&self.seen, moments)
    }

    /// Returns the nodes that are known to have stored something after one of `moments`.
    pub fn stored_after(&self, moments: &[Moment]) -> Vec<Node> {
        after(&self.stored, moments)
    }

    /// Returns the nodes whose vote in `term` may have arrived.
    pub fn possible_voters(&self, term: u64, nodes: usize) -> Vec<Node> {
        (0..nodes)
            .filter(|&node| self.terms[node] >= term)
            .collect()
    }
}

fn merge(into: &mut VectorClock, other: &VectorClock) {
    for (mine, theirs) in into.iter_mut().zip(other) {
        *mine = (*mine).max(*theirs);
    }
}

fn after(clocks: &[VectorClock; MAX_NODES], moments: &[Moment]) -> Vec<Node> {
    let is_after = |node: &Node| {
        moments
            .iter()
            .any(|&(at, number)| clocks[*node][at] >= number)
    };
    (0..MAX_NODES).filter(is_after).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_round_trip_after_the_request_counts() {
        let [mut leader, mut follower] = [(); 2].map(|()| Knowledge::default());
        leader.tick(0);
        follower.receive(1, 0, &leader);
        follower.store(1);
        let request = [leader.tick(0)];
        leader.receive(0, 1, &follower);
        assert_eq!(leader.aware_of(&request), [0]);

        follower.receive(1, 0, &leader);
        leader.receive(0, 1, &follower);
        assert_eq!(leader.aware_of(&request), [0, 1]);
        assert!(leader.stored_after(&request).is_empty());

        follower.store(1);
        leader.receive(0, 1, &follower);
        assert_eq!(leader.stored_after(&request), [1]);
    }
}
