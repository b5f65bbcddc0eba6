//! Validates the most common kinds that accompany a Deployment.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use super::{Checked, deployment, names};
use crate::field::Field;

pub(super) fn claim(spec: &Field) -> Checked {
    spec.at("accessModes").required()?;
    for mode in spec.at("accessModes").items() {
        mode.one_of(&[
            "ReadOnlyMany",
            "ReadWriteMany",
            "ReadWriteOnce",
            "ReadWriteOncePod",
        ])?;
    }
    spec.at("volumeMode")
        .absent_or_one_of(&["Block", "Filesystem"])?;
    let storage = spec.at("resources.requests.storage");
    storage.required()?;
    storage.quantity()
}

pub(super) fn secret(secret: &Field) -> Checked {
    let (data, strings) = (secret.at("data"), secret.at("stringData"));
    names::config_keys(&data)?;
    names::config_keys(&strings)?;

    let required: &[&str] = match secret.at("type").text() {
        "kubernetes.io/tls" => &["tls.crt", "tls.key"],
        "kubernetes.io/dockerconfigjson" => &[".dockerconfigjson"],
        _ => &[],
    };
    let mut keys = required.iter();
    match keys.find(|key| data.value[key].is_null() && strings.value[key].is_null()) {
        Some(key) => Err(format!("data[{key}]: Required value")),
        None => Ok(()),
    }
}

pub(super) fn cron_job(spec: &Field) -> Checked {
    let schedule = spec.at("schedule");
    schedule.required()?;
    let fields = schedule.text().split_whitespace().count();
    schedule.must(
        fields == 5 || schedule.text().starts_with('@'),
        &format!("expected exactly 5 fields, found {fields}"),
    )?;

    spec.at("concurrencyPolicy")
        .absent_or_one_of(&["Allow", "Forbid", "Replace"])?;
    job(&spec.at("jobTemplate.spec"))
}

pub(super) fn job(spec: &Field) -> Checked {
    let pod = spec.at("template.spec");
    pod.at("restartPolicy").one_of(&["OnFailure", "Never"])?;
    deployment::pod(&pod)
}

pub(super) fn ingress(spec: &Field) -> Checked {
    let rules = spec.at("rules").items();
    spec.must(
        spec.has("defaultBackend") || !rules.is_empty(),
        "either `defaultBackend` or `rules` must be specified",
    )?;
    for host in rules.iter().map(|rule| rule.at("host")) {
        if !host.text().is_empty() {
            names::host(&host)?;
        }
    }
    for path in rules.iter().flat_map(|rule| rule.at("http.paths").items()) {
        let (kind, prefix) = (path.at("pathType"), path.at("path"));
        kind.required()?;
        kind.one_of(&["Exact", "ImplementationSpecific", "Prefix"])?;
        prefix.must(
            prefix.text().starts_with('/') || kind.text() == "ImplementationSpecific",
            "must be an absolute path",
        )?;
        if let Some(service) = path.get("backend.service") {
            names::service(&service.at("name"))?;
            names::port(
                &service
                    .get("port.name")
                    .unwrap_or(service.at("port.number")),
            )?;
        }
    }
    Ok(())
}

pub(super) fn network_policy(spec: &Field) -> Checked {
    names::selector(&spec.at("podSelector"))?;
    for kind in spec.at("policyTypes").items() {
        kind.one_of(&["Ingress", "Egress"])?;
    }
    let rules = [spec.at("ingress").items(), spec.at("egress").items()].concat();
    for port in rules.iter().flat_map(|rule| rule.at("ports").items()) {
        port.at("protocol")
            .absent_or_one_of(&["SCTP", "TCP", "UDP"])?;
        port.get("port").iter().try_for_each(names::port)?;
    }
    let peers = |rule: &Field<'_>| {
        let peers = [rule.at("from").items(), rule.at("to").items()].concat();
        peers.iter().try_for_each(peer)
    };
    rules.iter().try_for_each(peers)
}

fn peer(peer: &Field) -> Checked {
    let Some(block) = peer.get("ipBlock") else {
        if peer.entries().is_empty() {
            return Err(format!(
                "{}: Required value: must specify a peer",
                peer.path
            ));
        }
        names::selector(&peer.at("podSelector"))?;
        return names::selector(&peer.at("namespaceSelector"));
    };
    peer.forbidden_if(
        peer.entries().len() > 1,
        "may not specify both ipBlock and another peer",
    )?;

    cidr(&block.at("cidr"))?;
    block.at("except").items().iter().try_for_each(cidr)
}

fn cidr(cidr: &Field) -> Checked {
    let (address, length) = cidr.text().split_once('/').unwrap_or_default();
    let is_valid = match (address.parse(), length.parse::<u32>()) {
        (Ok(IpAddr::V4(_)), Ok(length)) => length <= Ipv4Addr::BITS,
        (Ok(IpAddr::V6(_)), Ok(length)) => length <= Ipv6Addr::BITS,
        _ => false,
    };
    cidr.must(is_valid, "must be a valid CIDR value")
}
