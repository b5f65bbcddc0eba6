//! A service's published ports, in both the short and the long syntax.

use std::ops::RangeInclusive;

use sim_common::yaml::{Node, among};

use super::Port;
use crate::error::{Result, refused};

pub(super) fn read(service: &Node) -> Result<Vec<Port>> {
    let mut ports = Vec::new();
    for node in service.at("ports").items()? {
        let text = if node.value.is_object() {
            format!(
                "{}:{}:{}/{}",
                node.text_or("host_ip", "")?,
                node.text_or("published", "")?,
                node.text_or("target", "")?,
                node.text_or("protocol", "tcp")?
            )
        } else {
            node.text()?
        };
        ports.extend(parse(&text)?);
    }
    Ok(ports)
}

/// Parses `[[address:]host ports:]container ports[/protocol]`. A range of host ports for a single
/// container port yields each port that Docker might choose.
fn parse(text: &str) -> Result<Vec<Port>> {
    let (text, protocol) = text.split_once('/').unwrap_or((text, "tcp"));
    let protocol = protocol.to_lowercase();
    if !among(&protocol, "tcp udp sctp") {
        return refused(format!("invalid proto: {protocol}"));
    }
    let mut parts = text.rsplitn(3, ':');
    let [target, published, address] = ["", "0", "0.0.0.0"].map(|default| {
        let part = parts.next().filter(|part| !part.is_empty());
        part.unwrap_or(default)
    });
    let Ok(address) = address.trim_matches(['[', ']']).parse() else {
        return refused(format!("invalid IP address: {address}"));
    };
    let Some(hosts) = range(published) else {
        return refused(format!("invalid hostPort: {published}"));
    };
    let Some(targets) = range(target).filter(|ports| *ports.start() > 0) else {
        return refused(format!("invalid containerPort: {target}"));
    };
    if hosts.len() != targets.len() && targets.len() > 1 && published != "0" {
        return refused(format!(
            "invalid ranges specified for container and host ports: {target} and {published}"
        ));
    }
    let count = hosts.len().max(targets.len());
    let pairs = hosts.cycle().zip(targets.cycle()).take(count);
    let port = |(published, target)| Port {
        address,
        published,
        target,
        tcp: protocol == "tcp",
    };
    Ok(pairs.map(port).collect())
}

fn range(text: &str) -> Option<RangeInclusive<u16>> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    Some(first.parse().ok()?..=last.parse().ok()?).filter(|range| !range.is_empty())
}
