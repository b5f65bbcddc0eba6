//! Evaluates security groups to decide which connections are allowed.

use crate::{Cidr, Plan, Value, acl};
use sim_common::limitation;
use std::fmt;
use std::ops::RangeInclusive;
use std::sync::LazyLock;

/// A security group rule, normalized from any of the ways it can be declared.
#[derive(Debug)]
pub struct Rule {
    /// The peer: a security group ID, a prefix list ID or a CIDR block.
    pub peer: String,
    protocol: String,
    ports: RangeInclusive<u16>,
}

impl Rule {
    /// Returns whether the rule allows this TCP port and nothing else.
    pub fn is_only(&self, port: u16) -> bool {
        self.protocol == "tcp" && self.ports == (port..=port)
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} on {} ports {} to {}",
            self.peer,
            self.protocol,
            self.ports.start(),
            self.ports.end()
        )
    }
}

/// A set of hosts that share the same security groups.
pub struct Host<'a> {
    /// The security group IDs. The internet has none.
    pub groups: &'a [Value],
    /// The CIDR block that contains the hosts' addresses.
    pub block: &'a str,
}

/// Any host on the internet.
pub const INTERNET: Host = Host {
    groups: &[],
    block: "0.0.0.0/0",
};

impl Host<'_> {
    /// Returns the ingress rules that apply to these hosts.
    pub fn ingress(&self, plan: &Plan) -> Vec<Rule> {
        self.rules(plan, "ingress")
    }

    /// Returns whether the rule references one of these hosts' security groups.
    pub fn is_named_by(&self, rule: &Rule) -> bool {
        self.groups.iter().any(|group| group.str() == rule.peer)
    }

    /// Checks that the security groups on both sides allow a TCP connection. The error says which
    /// side blocks it.
    pub fn connect(&self, plan: &Plan, to: &Host, port: u16) -> Result<(), &'static str> {
        static FILTERED: LazyLock<String> = LazyLock::new(|| {
            limitation::message(
                "network ACLs that filter the traffic between hosts",
                "Remove the ACLs, and rely on security groups.",
            )
        });
        if acl::any_filters(plan) {
            return Err(&FILTERED);
        }
        if !to.ingress(plan).iter().any(|rule| self.fits(rule, port)) {
            return Err("no ingress rule on the destination allows it");
        }
        if !self.groups.is_empty()
            && !self
                .rules(plan, "egress")
                .iter()
                .any(|rule| to.fits(rule, port))
        {
            return Err("no egress rule on the source allows it");
        }
        Ok(())
    }

    fn fits(&self, rule: &Rule, port: u16) -> bool {
        let by_address = matches!((Cidr::parse(&rule.peer), Cidr::parse(self.block)), (Ok(allowed), Ok(own)) if allowed.contains(own));
        matches!(rule.protocol.as_str(), "tcp" | "all")
            && rule.ports.contains(&port)
            && (by_address || self.is_named_by(rule))
    }

    fn rules(&self, plan: &Plan, direction: &str) -> Vec<Rule> {
        let mut rules = Vec::new();
        for id in self.groups {
            let inline = plan
                .by_id("aws_security_group", id)
                .or_else(|| plan.by_id("aws_default_security_group", id))
                .into_iter()
                .flat_map(|group| group[direction].items());
            let mut separate = plan.having("aws_security_group_rule", "security_group_id", id);
            separate.retain(|rule| rule["type"].str() == direction);
            separate.extend(plan.having(
                &format!("aws_vpc_security_group_{direction}_rule"),
                "security_group_id",
                id,
            ));
            for rule in &separate {
                for argument in rule.guessed.keys() {
                    rule.report_guess(argument);
                }
            }
            rules.extend(
                inline
                    .chain(separate.iter().map(|rule| &rule.arguments))
                    .flat_map(|rule| read(id, rule)),
            );
        }
        rules
    }
}

fn read(group: &Value, rule: &Value) -> Vec<Rule> {
    let port = |name: &str| rule[name].to_number().unwrap_or_default() as u16;
    let written = rule["protocol"]
        .or(&rule["ip_protocol"])
        .to_text()
        .unwrap_or_default()
        .to_lowercase();
    let (protocol, ports) = match written.as_str() {
        "-1" | "all" => ("all", 0..=u16::MAX),
        "6" => ("tcp", port("from_port")..=port("to_port")),
        other => (other, port("from_port")..=port("to_port")),
    };
    let lists = [
        "cidr_blocks",
        "ipv6_cidr_blocks",
        "prefix_list_ids",
        "security_groups",
    ]
    .map(|name| rule[name].items());
    let single = [
        "cidr_ipv4",
        "cidr_ipv6",
        "prefix_list_id",
        "referenced_security_group_id",
        "source_security_group_id",
    ]
    .map(|name| &rule[name]);
    let peers = lists
        .into_iter()
        .flatten()
        .chain(single)
        .chain(rule["self"].is_true().then_some(group));
    peers
        .filter(|peer| !peer.is_null())
        .map(|peer| Rule {
            peer: peer.str().into(),
            protocol: protocol.into(),
            ports: ports.clone(),
        })
        .collect()
}
