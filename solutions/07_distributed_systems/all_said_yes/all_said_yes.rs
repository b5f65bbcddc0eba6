use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Decision {
    Wait,
    Commit,
    Abort,
}

/// Add any fields you need.
pub struct Tally {
    missing: BTreeSet<usize>,
    decision: Decision,
}

impl Tally {
    pub fn new(participants: usize) -> Self {
        Self {
            missing: (0..participants).collect(),
            decision: Decision::Wait,
        }
    }

    pub fn vote(&mut self, participant: usize, yes: bool) {
        self.missing.remove(&participant);
        if !yes {
            self.decide(Decision::Abort);
        } else if self.missing.is_empty() {
            self.decide(Decision::Commit);
        }
    }

    /// Handles the coordinator's timeout.
    pub fn time_is_up(&mut self) {
        self.decide(Decision::Abort);
    }

    pub fn decision(&self) -> Decision {
        self.decision
    }

    fn decide(&mut self, decision: Decision) {
        if self.decision == Decision::Wait {
            self.decision = decision;
        }
    }
}

#[cfg(test)]
mod tests;
