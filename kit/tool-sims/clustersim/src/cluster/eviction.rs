//! Node drains, which respect disruption budgets, and zone outages, which don't.

use super::Cluster;
use crate::quantity::Share;
use crate::selector::matches;
use crate::{Labels, Manifests};

#[derive(Clone)]
pub(super) struct Budget {
    min_available: Option<Share>,
    max_unavailable: Option<Share>,
}

/// Returns the disruption budgets that select pods with these labels.
pub(super) fn budgets(manifests: &Manifests, labels: &Labels) -> Vec<Budget> {
    let all = manifests.all("PodDisruptionBudget");
    all.iter()
        .filter(|budget| matches(&budget.at("spec.selector"), labels))
        .map(|budget| Budget {
            min_available: Share::read(&budget.at("spec.minAvailable")),
            max_unavailable: Share::read(&budget.at("spec.maxUnavailable")),
        })
        .collect()
}

impl Budget {
    /// Returns how many pods must stay ready.
    fn needed(&self, replicas: i64) -> i64 {
        match self.min_available {
            Some(share) => share.rounded_up(replicas),
            None => {
                replicas
                    - self
                        .max_unavailable
                        .map_or(0, |share| share.rounded_up(replicas))
            }
        }
    }
}

impl Cluster {
    /// Starts `kubectl drain` on all of these nodes at once and uncordons all other nodes.
    pub fn drain(&mut self, names: &[&str]) {
        for node in &mut self.nodes {
            node.closed = names.contains(&node.name);
        }
    }

    /// Returns whether all nodes being drained are empty.
    pub fn drained(&self) -> bool {
        self.next_to_evict().is_none()
            && !self.leaving.iter().any(|pod| self.nodes[pod.node].closed)
    }

    /// Removes the nodes in zone `a`, `b` or `c` along with their pods, ignoring disruption
    /// budgets.
    pub fn lose_zone(&mut self, zone: char) {
        for node in &mut self.nodes {
            node.closed |= node.name.starts_with(zone);
        }
        self.pods.retain(|pod| {
            pod.node
                .is_none_or(|at| !self.nodes[at].name.starts_with(zone))
        });
    }

    fn next_to_evict(&self) -> Option<usize> {
        self.pods
            .iter()
            .position(|pod| pod.node.is_some_and(|at| self.nodes[at].closed))
    }

    pub(super) fn evict(&mut self) {
        while let Some(index) = self.next_to_evict() {
            let left = self.ready() - i64::from(self.pods[index].ready_since.is_some());
            let refusal = match &self.budgets[..] {
                [budget] if left < budget.needed(self.replicas) => {
                    "it would violate the pod's disruption budget"
                }
                [_, _, ..] => "it has more than one PodDisruptionBudget",
                _ => {
                    self.terminate(index);
                    continue;
                }
            };
            return self
                .log
                .note(self.now, format!("Cannot evict pod as {refusal}"));
        }
    }
}
