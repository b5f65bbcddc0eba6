pub type NodeId = usize;

/// The tests create it with `Voter::default()`.
#[derive(Debug, Default)]
pub struct Voter {
    /// The highest term that this voter has seen.
    term: u64,
    /// The candidate that it voted for in this term.
    voted_for: Option<NodeId>,
}

impl Voter {
    /// Handles Raft's `RequestVote` from `candidate` in `term`. Returns whether it gets the vote.
    pub fn asked(&mut self, term: u64, candidate: NodeId) -> bool {
        if term < self.term {
            return false;
        }

        // A vote only binds the voter for one term.
        if term > self.term {
            self.term = term;
            self.voted_for = None;
        }

        // The first candidate to ask gets the vote. It may ask again if the response was lost, and
        // then gets the same result.
        let voted_for = *self.voted_for.get_or_insert(candidate);
        voted_for == candidate
    }
}

#[cfg(test)]
mod tests;
