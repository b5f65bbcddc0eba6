//! Validates a Service.

use std::net::IpAddr;

use super::{Checked, names, rules};
use crate::field::Field;

pub(super) fn check(spec: &Field) -> Checked {
    let (kind, ports) = (spec.at("type"), spec.at("ports"));
    kind.one_of(&["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"])?;
    names::labels(&spec.at("selector"))?;
    if kind.text() != "ExternalName" && spec.at("clusterIP").text() != "None" {
        ports.required()?;
    }
    if kind.text() == "ExternalName" {
        spec.at("externalName").required()?;
    }
    for key in ["loadBalancerSourceRanges", "loadBalancerClass"] {
        spec.at(key).forbidden_if(
            kind.text() != "LoadBalancer",
            "may only be used when `type` is 'LoadBalancer'",
        )?;
    }
    spec.at("sessionAffinity")
        .absent_or_one_of(&["ClientIP", "None"])?;
    for key in ["externalTrafficPolicy", "internalTrafficPolicy"] {
        spec.at(key).absent_or_one_of(&["Cluster", "Local"])?;
    }
    let (external, address) = (spec.at("externalTrafficPolicy"), spec.at("clusterIP"));
    external.must(
        external.text().is_empty() || kind.text() != "ClusterIP" || spec.has("externalIPs"),
        "may only be set for externally-accessible services",
    )?;
    address.must(
        match address.text() {
            "" => true,
            "None" => kind.text() == "ClusterIP",
            other => other.parse::<IpAddr>().is_ok(),
        },
        "must be a valid IP address, or 'None' for a Service of type ClusterIP",
    )?;
    let several = ports.items().len() > 1;
    for port in ports.items() {
        if several || !port.at("name").text().is_empty() {
            names::dns_label(&port.at("name"))?;
        }
        names::port(&port.at("port"))?;
        names::port(&port.at("targetPort"))?;
        port.at("protocol").one_of(&["SCTP", "TCP", "UDP"])?;
        let node_port = port.at("nodePort");
        if node_port.int() != 0 {
            node_port.forbidden_if(
                kind.text() == "ClusterIP",
                "may not be used when `type` is 'ClusterIP'",
            )?;
            node_port.between(30000, 32767)?;
        }
    }
    rules::unique_by(&ports.items(), ["port", "protocol"])?;
    ports.unique_names()
}
