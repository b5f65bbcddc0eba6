//! Assigns each pending pod to the first node that satisfies its hard constraints. Soft constraints
//! are ignored.

use std::collections::BTreeSet;

use super::{Cluster, Pod};
use crate::field::Field;
use crate::quantity::milli;
use crate::selector::{has_all, matches};
use crate::workload::running;
use crate::{Labels, Manifests};

const CPU: i64 = 4_000;
const MEMORY: i64 = 8 << 30;
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

#[derive(Clone)]
pub(super) struct Node {
    pub name: &'static str,
    /// Whether the node is being drained or has been lost.
    pub closed: bool,
    labels: Labels,
    /// Whether the node matches the pods' `nodeSelector` and node affinity.
    selected: bool,
}

pub(super) fn nodes(pod: &Field) -> Vec<Node> {
    let terms = pod
        .at("affinity.nodeAffinity")
        .at(REQUIRED)
        .at("nodeSelectorTerms")
        .items();
    let node = |name: &'static str| {
        let labels = [
            ("kubernetes.io/hostname", name),
            ("kubernetes.io/arch", "amd64"),
            ("kubernetes.io/os", "linux"),
            ("topology.kubernetes.io/zone", &name[..1]),
        ];
        let labels = Labels::from(labels.map(|(key, value)| (key.to_string(), value.to_string())));
        let selected = has_all(&labels, &pod.at("nodeSelector").labels())
            && (terms.is_empty() || terms.iter().any(|term| matches(term, &labels)))
            && ["", name].contains(&pod.at("nodeName").text());
        Node {
            name,
            closed: false,
            labels,
            selected,
        }
    };
    ["a1", "a2", "a3", "a4", "b1", "b2", "c1", "c2"]
        .map(node)
        .into()
}

/// A constraint on the pods in a topology domain, which is the set of nodes that share a value for
/// the label `key`.
#[derive(Clone)]
struct Rule {
    key: String,
    counts_pods: bool,
    own_version_only: bool,
    max_skew: i64,
    min_domains: i64,
    open_nodes_only: bool,
}

#[derive(Clone)]
pub(super) struct Placement {
    pods_per_node: i64,
    uses_host_port: bool,
    spread: Vec<Rule>,
    apart: Vec<Rule>,
    together: Vec<Rule>,
    /// Whether the pods share a volume that only one node can mount.
    one_node: bool,
}

impl Placement {
    pub fn read(manifests: &Manifests, pod: &Field, labels: &Labels) -> Self {
        let rule = |rule: &Field| Rule {
            key: rule.at("topologyKey").text().into(),
            counts_pods: matches(&rule.at("labelSelector"), labels),
            own_version_only: rule
                .at("matchLabelKeys")
                .items()
                .iter()
                .any(|key| key.text() == "pod-template-hash"),
            max_skew: rule.at("maxSkew").int(),
            min_domains: rule.at("minDomains").int(),
            open_nodes_only: rule.at("nodeTaintsPolicy").text() == "Honor",
        };
        let hard = |list: Field| {
            list.items()
                .iter()
                .filter(|each| each.at("whenUnsatisfiable").text() != "ScheduleAnyway")
                .map(rule)
                .collect()
        };
        let containers = running(pod);
        let room = |size: i64, key| {
            let requests = containers.iter().filter_map(|each| milli(&each.at(key)));
            size / requests.fold(0, i64::saturating_add).max(1)
        };
        let uses_host_port = pod.at("hostNetwork").is_true()
            || containers
                .iter()
                .flat_map(|each| each.at("ports").items())
                .any(|port| port.at("hostPort").int() != 0);
        let volumes = pod.at("volumes").items();
        let mut claims = volumes.iter().filter_map(|volume| {
            let name = volume.get("persistentVolumeClaim.claimName")?;
            manifests.named("PersistentVolumeClaim", name.text()).ok()
        });
        Self {
            pods_per_node: room(CPU, "resources.requests.cpu")
                .min(room(MEMORY * 1000, "resources.requests.memory")),
            uses_host_port,
            one_node: claims.any(|claim| {
                let modes = claim.at("spec.accessModes").items();
                !modes.iter().any(|mode| mode.text().ends_with("Many"))
            }),
            spread: hard(pod.at("topologySpreadConstraints")),
            apart: hard(pod.at("affinity.podAntiAffinity").at(REQUIRED)),
            together: hard(pod.at("affinity.podAffinity").at(REQUIRED)),
        }
    }
}

impl Cluster {
    pub(super) fn schedule(&mut self) {
        // Pods of the same version are identical, so if one cannot be scheduled, the rest cannot
        // either.
        let mut stuck = "";
        for index in 0..self.pods.len() {
            let pod = &self.pods[index];
            let (id, image) = (pod.id, pod.program.image);
            if pod.node.is_some() || image == stuck {
                continue;
            }
            let mut reasons = BTreeSet::new();
            let node = (0..self.nodes.len()).find(|&node| {
                let objection = self.objection(pod, node);
                reasons.extend(objection);
                objection.is_none()
            });
            self.pods[index].node = node;
            let event = match node {
                Some(node) => format!(
                    "pod {id} ({image}) starts on node {}",
                    self.nodes[node].name
                ),
                None => {
                    stuck = image;
                    format!("pod {id} is Pending, no node is available: {reasons:?}")
                }
            };
            self.log.note(self.now, event);
        }
    }

    fn objection(&self, pod: &Pod, index: usize) -> Option<&'static str> {
        let (node, rules) = (&self.nodes[index], &self.placement);
        let leaving = self
            .leaving
            .iter()
            .filter(|each| each.node == index)
            .count() as i64;
        let near = |rule, node| self.in_domain(rule, pod, node) > 0;
        let alone = |rule| !near(rule, node) && self.nodes.iter().any(|other| near(rule, other));
        if node.closed {
            Some("unschedulable")
        } else if !node.selected {
            Some("node affinity or selector")
        } else if leaving + self.count(&|each| each.node == Some(index)) >= rules.pods_per_node {
            Some("insufficient cpu or memory")
        } else if rules.uses_host_port && leaving + self.count(&|each| each.node == Some(index)) > 0
        {
            Some("host port in use")
        } else if rules.one_node && self.count(&|each| each.node.is_some_and(|at| at != index)) > 0
        {
            Some("a ReadWriteOnce volume is attached to another node")
        } else if rules.apart.iter().any(|rule| near(rule, node)) {
            Some("pod anti-affinity")
        } else if rules
            .together
            .iter()
            .any(|rule| !rule.counts_pods || alone(rule))
        {
            Some("pod affinity")
        } else if rules
            .spread
            .iter()
            .any(|rule| !node.labels.contains_key(&rule.key))
        {
            Some("topology spread (missing required label)")
        } else if rules
            .spread
            .iter()
            .any(|rule| self.skew(rule, pod, node) > rule.max_skew)
        {
            Some("topology spread")
        } else {
            None
        }
    }

    /// Counts the pods that `rule` selects in the domain of `node`.
    fn in_domain(&self, rule: &Rule, pod: &Pod, node: &Node) -> i64 {
        let Some(domain) = node.labels.get(&rule.key).filter(|_| rule.counts_pods) else {
            return 0;
        };
        let inside = |node: &Node| {
            !(rule.open_nodes_only && node.closed) && node.labels[&rule.key] == *domain
        };
        self.count(&|other| {
            (!rule.own_version_only || other.program.image == pod.program.image)
                && other.node.is_some_and(|at| inside(&self.nodes[at]))
        })
    }

    /// Returns how many more pods the domain of `node` would have than the emptiest domain.
    fn skew(&self, rule: &Rule, pod: &Pod, node: &Node) -> i64 {
        let mut domains: Vec<&Node> = self
            .nodes
            .iter()
            .filter(|each| each.selected && !(rule.open_nodes_only && each.closed))
            .collect();
        domains.dedup_by_key(|each| &each.labels[&rule.key]);
        let fewest = domains
            .iter()
            .map(|each| self.in_domain(rule, pod, each))
            .min();
        let fewest = fewest.filter(|_| domains.len() as i64 >= rule.min_domains);
        self.in_domain(rule, pod, node) + i64::from(rule.counts_pods) - fewest.unwrap_or(0)
    }
}
