use std::collections::BTreeMap;
use std::net::Ipv4Addr;

// `selects(&selector, &labels)` tests labels against a selector. The empty one, `{}`, matches all.
use clustersim::selects;
// The fields that you need. All but `cidr` are wrapped in an `Option`.
//   NetworkPolicySpec   pod_selector, policy_types: Vec<String>; for its rules, see `rules` below
//   NetworkPolicyPeer   pod_selector, namespace_selector, ip_block: IPBlock
//   IPBlock             cidr: String, except: Vec<String>
//   NetworkPolicyPort   protocol: String, port: IntOrString, end_port: i32
use k8s_openapi::api::networking::v1::{NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec};
// Either `IntOrString::Int(i32)` or `IntOrString::String(String)`.
use k8s_openapi::apimachinery::pkg::util::intstr::IntOrString;

pub struct Policy {
    pub namespace: String,
    pub spec: NetworkPolicySpec,
}

pub struct Pod {
    pub labels: BTreeMap<String, String>,
    pub namespace: String,
    pub namespace_labels: BTreeMap<String, String>,
    /// The pod's named ports.
    pub ports: BTreeMap<String, Port>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Port {
    /// "TCP", "UDP" or "SCTP".
    pub protocol: &'static str,
    pub number: i32,
}

#[derive(Clone, Copy)]
pub enum End<'a> {
    Pod(&'a Pod),
    Outside(Ipv4Addr),
}

pub struct Connection<'a> {
    pub from: End<'a>,
    pub to: End<'a>,
    /// The destination port.
    pub port: Port,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Direction {
    Ingress,
    Egress,
}

pub struct Rule<'a> {
    /// `from` of an ingress rule, or `to` of an egress rule.
    pub peers: &'a [NetworkPolicyPeer],
    pub ports: &'a [NetworkPolicyPort],
}

/// Given: returns the rules listed for one direction. Absent lists are returned as empty.
pub fn rules<'a>(spec: &'a NetworkPolicySpec, direction: Direction) -> Vec<Rule<'a>> {
    let rule = |peers: &'a Option<Vec<_>>, ports: &'a Option<Vec<_>>| Rule {
        peers: peers.as_deref().unwrap_or_default(),
        ports: ports.as_deref().unwrap_or_default(),
    };
    let (ingress, egress) = (spec.ingress.iter().flatten(), spec.egress.iter().flatten());
    match direction {
        Direction::Ingress => ingress.map(|each| rule(&each.from, &each.ports)).collect(),
        Direction::Egress => egress.map(|each| rule(&each.to, &each.ports)).collect(),
    }
}

/// Given: returns whether `address` is in a CIDR block such as "10.0.0.0/8".
pub fn in_block(cidr: &str, address: Ipv4Addr) -> bool {
    let (first, bits) = cidr.split_once('/').expect("a block has a slash");
    let first: Ipv4Addr = first.parse().expect("a block begins with an address");
    let bits: u32 = bits.parse().expect("a block ends with a number");
    (first.to_bits() ^ address.to_bits()).leading_zeros() >= bits
}

/// Returns whether the cluster's policies allow this connection.
pub fn allowed(policies: &[Policy], connection: &Connection) -> bool {
    // Both ends have to agree, and either can block the connection.
    permits(policies, connection, Direction::Egress)
        && permits(policies, connection, Direction::Ingress)
}

fn permits(policies: &[Policy], connection: &Connection, direction: Direction) -> bool {
    let (own, other) = match direction {
        Direction::Egress => (connection.from, connection.to),
        Direction::Ingress => (connection.to, connection.from),
    };
    let End::Pod(pod) = own else { return true };

    let rule_matches = |rule: &Rule| {
        let any_peer = rule
            .peers
            .iter()
            .any(|peer| peer_matches(peer, &pod.namespace, other));
        let any_port = rule.ports.iter().any(|port| port_matches(port, connection));
        // An empty list in a rule means "all", not "none".
        (rule.peers.is_empty() || any_peer) && (rule.ports.is_empty() || any_port)
    };

    // A pod is open until some policy selects it. From then on, policies only add permissions, so
    // their order doesn't matter.
    let mut applicable = policies
        .iter()
        .filter(|policy| applies(policy, pod, direction))
        .peekable();
    applicable.peek().is_none()
        || applicable.any(|policy| rules(&policy.spec, direction).iter().any(rule_matches))
}

fn applies(policy: &Policy, pod: &Pod, direction: Direction) -> bool {
    let spec = &policy.spec;
    // Without `policyTypes`, a policy always restricts ingress, but egress only if it has rules for
    // it.
    let covered = match (spec.policy_types.as_deref().unwrap_or_default(), direction) {
        ([], Direction::Ingress) => true,
        ([], Direction::Egress) => !rules(spec, direction).is_empty(),
        (types, Direction::Ingress) => types.iter().any(|name| name == "Ingress"),
        (types, Direction::Egress) => types.iter().any(|name| name == "Egress"),
    };
    covered
        && policy.namespace == pod.namespace
        && spec
            .pod_selector
            .as_ref()
            .is_none_or(|selector| selects(selector, &pod.labels))
}

fn peer_matches(peer: &NetworkPolicyPeer, policy_namespace: &str, other: End) -> bool {
    match (&peer.ip_block, other) {
        (Some(block), End::Outside(address)) => {
            let excepted = block
                .except
                .iter()
                .flatten()
                .any(|cidr| in_block(cidr, address));
            in_block(&block.cidr, address) && !excepted
        }
        (None, End::Pod(pod)) => {
            let namespace = match &peer.namespace_selector {
                Some(selector) => selects(selector, &pod.namespace_labels),
                None => pod.namespace == policy_namespace,
            };
            let labels = peer
                .pod_selector
                .as_ref()
                .is_none_or(|selector| selects(selector, &pod.labels));
            // Two selectors in one peer must both match. Separate peers are alternatives.
            namespace && labels
        }
        _ => false,
    }
}

fn port_matches(entry: &NetworkPolicyPort, connection: &Connection) -> bool {
    let port = connection.port;
    let number_matches = match (&entry.port, connection.to) {
        (None, _) => true,
        (Some(IntOrString::Int(first)), _) => {
            (*first..=entry.end_port.unwrap_or(*first)).contains(&port.number)
        }
        // A port's name is defined by the pod that receives the connection.
        (Some(IntOrString::String(name)), End::Pod(receiver)) => {
            receiver.ports.get(name) == Some(&port)
        }
        (Some(IntOrString::String(_)), End::Outside(_)) => false,
    };
    number_matches && entry.protocol.as_deref().unwrap_or("TCP") == port.protocol
}

#[cfg(test)]
mod tests;
