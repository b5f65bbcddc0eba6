use std::collections::{BTreeMap, BTreeSet};

pub type NodeId = usize;
/// A vector clock. Zeros are omitted.
pub type Clock = BTreeMap<NodeId, u64>;
/// The concurrent versions (siblings) of a value. Equal clocks always have equal values.
pub type Versions = BTreeMap<Clock, String>;

/// Returns whether the write with the clock `new` had seen the one with the clock `old`.
fn supersedes(new: &Clock, old: &Clock) -> bool {
    let is_at_least = |(node, count)| new.get(node).is_some_and(|new_count| new_count >= count);
    new != old && old.iter().all(is_at_least)
}

pub fn merge(into: &mut Versions, other: &Versions) {
    into.extend(other.clone());

    // If neither of two clocks supersedes the other, the writes were concurrent, so both stay.
    let clocks: Vec<Clock> = into.keys().cloned().collect();
    into.retain(|old, _| !clocks.iter().any(|new| supersedes(new, old)));
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Target {
    pub node: NodeId,
    pub hint_for: Option<NodeId>,
}

/// `ring` maps each token to the node that owns it.
pub fn targets(
    ring: &BTreeMap<u64, NodeId>,
    hash: u64,
    n: usize,
    down: &BTreeSet<NodeId>,
) -> Vec<Target> {
    // Skip a node's later tokens, or several replicas could end up on one machine.
    let mut seen = BTreeSet::new();
    let mut walk = ring
        .range(hash..)
        .chain(ring.range(..hash))
        .map(|(_, &node)| node)
        .filter(|&node| seen.insert(node));
    let homes: Vec<NodeId> = walk.by_ref().take(n).collect();

    // The walk resumes after the home nodes, so no node is used twice.
    let mut targets = Vec::new();
    for home in homes {
        if !down.contains(&home) {
            targets.push(Target {
                node: home,
                hint_for: None,
            });
        } else if let Some(node) = walk.find(|node| !down.contains(node)) {
            targets.push(Target {
                node,
                hint_for: Some(home),
            });
        }
    }
    targets
}

#[derive(Debug, Default)]
pub struct Store {
    pub data: BTreeMap<String, Versions>,
    /// Hinted writes, by home node and key.
    pub hints: BTreeMap<(NodeId, String), Versions>,
}

impl Store {
    pub fn write(&mut self, key: &str, versions: &Versions, hint_for: Option<NodeId>) {
        // Keep hinted writes apart from the node's own data, so they can be handed off and deleted.
        let stored = match hint_for {
            Some(home) => self.hints.entry((home, key.into())).or_default(),
            None => self.data.entry(key.into()).or_default(),
        };
        merge(stored, versions);
    }

    pub fn read(&self, key: &str) -> Versions {
        let mut found = self.data.get(key).cloned().unwrap_or_default();
        for ((_, hinted_key), versions) in &self.hints {
            if hinted_key == key {
                merge(&mut found, versions);
            }
        }
        found
    }

    pub fn handoff(&mut self, home: NodeId) -> BTreeMap<String, Versions> {
        // Only copy the hints, because the message may be lost.
        self.hints
            .iter()
            .filter(|((node, _), _)| *node == home)
            .map(|((_, key), versions)| (key.clone(), versions.clone()))
            .collect()
    }

    pub fn on_handoff_ack(&mut self, home: NodeId, key: &str, acknowledged: &Versions) {
        let hint_key = (home, key.to_string());
        if let Some(mut versions) = self.hints.remove(&hint_key) {
            // Keep any version that arrived after the handoff was sent.
            versions.retain(|clock, _| !acknowledged.contains_key(clock));
            if !versions.is_empty() {
                self.hints.insert(hint_key, versions);
            }
        }
    }
}

/// The messages that the coordinator of a read sends after a response.
#[derive(Debug, Default, PartialEq)]
pub struct Actions {
    pub result: Option<Versions>,
    pub repairs: BTreeMap<NodeId, Versions>,
}

/// One read of one key.
pub struct Read {
    /// The read quorum: how many responses the result needs.
    r: usize,
    merged: Versions,
    responded: BTreeSet<NodeId>,
    /// The versions that each home node has returned or has been sent.
    homes: BTreeMap<NodeId, Versions>,
}

impl Read {
    /// `r` is at least 1.
    pub fn new(r: usize) -> Self {
        Self {
            r,
            merged: Versions::new(),
            responded: BTreeSet::new(),
            homes: BTreeMap::new(),
        }
    }

    pub fn on_response(&mut self, from: Target, versions: &Versions) -> Actions {
        let mut actions = Actions::default();

        // A node counts toward the quorum only once.
        if !self.responded.insert(from.node) {
            return actions;
        }

        merge(&mut self.merged, versions);
        if from.hint_for.is_none() {
            self.homes.insert(from.node, versions.clone());
        }

        if self.responded.len() == self.r {
            actions.result = Some(self.merged.clone());
        }

        // Keep repairing after the result is returned, because a late response may be stale, or may
        // have a newer version than the others.
        if self.responded.len() >= self.r {
            for (&node, known) in &mut self.homes {
                if *known != self.merged {
                    // Assume that the repair arrives, so that it isn't sent again.
                    known.clone_from(&self.merged);
                    actions.repairs.insert(node, self.merged.clone());
                }
            }
        }
        actions
    }
}

#[cfg(test)]
mod tests;
