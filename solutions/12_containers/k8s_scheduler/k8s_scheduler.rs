pub mod model;

use model::{Container, Effect, Node, Pod, PodTerm, Resources, Spread, Taint};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Reason {
    Taint,
    NodeAffinity,
    Resources,
    Spread,
    AntiAffinity,
}

/// `node` is one of the nodes in `cluster`.
pub fn filter(pod: &Pod, node: &Node, cluster: &[Node]) -> Result<(), Reason> {
    let blocks_pod =
        |taint: &Taint| taint.effect != Effect::PreferNoSchedule && !tolerates(pod, taint);
    let is_violated = |spread| !is_balanced(spread, pod, node, cluster);

    if node.taints.iter().any(blocks_pod) {
        Err(Reason::Taint)
    } else if !has_affinity(pod, node) {
        Err(Reason::NodeAffinity)
    } else if score(pod, node).is_none() {
        Err(Reason::Resources)
    } else if pod.spread.iter().any(is_violated) {
        Err(Reason::Spread)
    } else if cluster.iter().any(|other| conflicts(pod, node, other)) {
        Err(Reason::AntiAffinity)
    } else {
        Ok(())
    }
}

/// Returns the chosen node's name, or the reasons by node name.
pub fn schedule(pod: &Pod, cluster: &[Node]) -> Result<String, BTreeMap<String, Reason>> {
    let mut feasible = Vec::new();
    let mut reasons = BTreeMap::new();
    for node in cluster {
        match filter(pod, node, cluster) {
            Ok(()) => feasible.push(node),
            Err(reason) => {
                reasons.insert(node.name.clone(), reason);
            }
        }
    }

    // The highest score wins, and the lowest name breaks a tie.
    let best = feasible
        .into_iter()
        .min_by_key(|node| (std::cmp::Reverse(score(pod, node)), &node.name));
    best.map(|node| node.name.clone()).ok_or(reasons)
}

fn tolerates(pod: &Pod, taint: &Taint) -> bool {
    pod.tolerations.iter().any(|toleration| {
        // A field that is `None` is a wildcard.
        let key_matches = toleration.key.as_ref().is_none_or(|key| *key == taint.key);
        let value_matches = toleration.value.as_ref().is_none_or(|v| *v == taint.value);
        let effect_matches = toleration.effect.is_none_or(|e| e == taint.effect);
        key_matches && value_matches && effect_matches
    })
}

/// Returns whether the node satisfies the pod's node affinity. The terms are alternatives, but all
/// the requirements within a term must match.
fn has_affinity(pod: &Pod, node: &Node) -> bool {
    pod.node_affinity.is_empty()
        || pod.node_affinity.iter().any(|term| {
            term.iter()
                .all(|requirement| requirement.matches(&node.labels))
        })
}

/// Returns how much of a resource the pod reserves. Scheduling uses requests, not limits.
fn request(pod: &Pod, resource: fn(Resources) -> u64) -> u64 {
    let amount = |container: &Container| resource(container.requests);
    let running: u64 = pod.containers.iter().map(amount).sum();

    // Init containers run one at a time before the others, so only the largest one counts.
    let largest_init = pod.init_containers.iter().map(amount).max().unwrap_or(0);
    running.max(largest_init)
}

/// Adds up the percentages of CPU and memory that would remain unrequested, which favors the least
/// allocated node. Returns `None` if the pod doesn't fit.
fn score(pod: &Pod, node: &Node) -> Option<u64> {
    let percent_free = |resource: fn(Resources) -> u64| {
        let pods = node.pods.iter().chain([pod]);
        let requested = pods.map(|pod| request(pod, resource)).sum();
        let total = resource(node.allocatable);
        let free = total.checked_sub(requested)?;
        Some(free * 100 / total)
    };

    let cpu = percent_free(|amounts| amounts.cpu)?;
    let memory = percent_free(|amounts| amounts.memory)?;
    Some(cpu + memory)
}

/// Returns whether placing the pod on `node` keeps the skew within the constraint.
fn is_balanced(spread: &Spread, pod: &Pod, node: &Node, cluster: &[Node]) -> bool {
    let PodTerm {
        selector,
        topology_key,
    } = &spread.term;

    // Leave out the nodes that the pod's affinity rules out. Otherwise, a domain that it can never
    // use would hold the lowest count down.
    let mut counts: BTreeMap<&String, usize> = BTreeMap::new();
    for other in cluster.iter().filter(|other| has_affinity(pod, other)) {
        if let Some(domain) = other.labels.get(topology_key) {
            let matching = other
                .pods
                .iter()
                .filter(|pod| selector.matches(&pod.labels));
            *counts.entry(domain).or_default() += matching.count();
        }
    }

    // The skew is measured as if the pod had already been placed.
    let lowest = counts.values().copied().min().unwrap_or(0);
    let added = usize::from(selector.matches(&pod.labels));
    node.labels
        .get(topology_key)
        .is_some_and(|domain| counts[domain] + added - lowest <= spread.max_skew)
}

/// Returns whether a pod on `other` keeps `pod` off `node`.
fn conflicts(pod: &Pod, node: &Node, other: &Node) -> bool {
    let repels = |owner: &Pod, target: &Pod| {
        owner.anti_affinity.iter().any(|term| {
            let domain = node.labels.get(&term.topology_key);
            domain.is_some()
                && domain == other.labels.get(&term.topology_key)
                && term.selector.matches(&target.labels)
        })
    };

    // Anti-affinity is symmetric, so an existing pod's terms keep the new pod away too.
    other
        .pods
        .iter()
        .any(|existing| repels(pod, existing) || repels(existing, pod))
}

#[cfg(test)]
mod tests;
